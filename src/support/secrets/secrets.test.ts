import { expect, test } from "vitest"
import { quoteForShell } from "../command-line.ts"
import { QuorateError } from "../errors.ts"
import { parseText } from "../yaml/document.ts"
import { dropSecretsFromYaml } from "../yaml/drop-secrets.ts"
import { dropSecrets } from "./drop.ts"
import { findSecretsInData, findSecretsInText } from "./find.ts"
import { maskOutput, rememberSecrets } from "./known.ts"
import { createSecretMask } from "./mask.ts"

test.each([
  "ssl.keystore.password=made+up",
  "      KAFKA_SSL_KEY_PASSWORD: 'made+up' # old",
  '{"apiKey": "made+up"}',
  String.raw`"password=\"made+up\";"`,
  'PlainLoginModule required\n  user_ann="made+up";',
  "postgres://shop:made+up@db/shop",
  "curl -u shop:made+up localhost",
  "Host=db;Pwd=made+up;User=shop",
])("the secret of %j is found", (text) => {
  expect(findSecretsInText(text)).toMatchObject([{ value: "made+up", start: text.indexOf("made+up") }])
})

test("folders, files, switches and counts are no secrets", () => {
  const env = { PWD: "/srv/app", OLDPWD: "/home", PASSWORD_FILE: "/run/db", USE_TOKEN: "true", token: 3, A: "PWD=/a" }
  expect(findSecretsInData(env)).toEqual([])
})

const awkward = `m"a<d>e & u'p\\é😀`

test.each([
  ["as it is", awkward],
  ["in JSON", JSON.stringify(awkward).slice(1, -1)],
  ["in JSON within JSON", JSON.stringify(JSON.stringify(awkward).slice(1, -1)).slice(1, -1)],
  ["in Python's JSON", String.raw`m\"a<d>e & u'p\\\u00e9\ud83d\ude00`],
  ["in a URL", encodeURIComponent(awkward)],
  ["in HTML", "m&quot;a&lt;d&gt;e &amp; u&#39;p\\é😀"],
  ["for a shell", quoteForShell(awkward, "linux").slice(1, -1)],
  ["wrapped", awkward.replace(" ", "\n    ")],
])("a secret is masked %s", (_, text) => {
  expect(createSecretMask([awkward], "own")(`a ${text} b`)).toBe("a *** b")
})

test("a long key is masked line by line, and a cut secret too", () => {
  const line = "MIIEvQIBADANBgkqhkiG9w0BAQEFAASC"
  const mask = createSecretMask([`-----BEGIN KEY-----\n${line}\n${"Ab1/".repeat(20_000)}`], "own")
  expect(mask(`read ${line}, found ${line.slice(0, 9)}…`)).toBe("read ***, found ***…")
})

test("in our own text, a common password is masked only beside its name", () => {
  const mask = createSecretMask(["kafka", "3", "orders-0"], "own")
  const result = "kafka.brokers=3, kafka: 3 records of orders-0 on kafka://host:3"
  expect(mask(result)).toBe(result)
  expect(mask('DB_PASSWORD=kafka --token 3 pg://u:kafka@h key.password: expected a map, found "orders-0"')).toBe(
    'DB_PASSWORD=*** --token *** pg://u:***@h key.password: expected a map, found "***"',
  )
})

test("a program may print a common password anywhere", () => {
  expect(createSecretMask(["test"], "foreign")("login test, offset latest")).toBe("login ***, offset latest")
})

test("JSON stays valid, and keeps its keys, numbers and verdict", () => {
  const secrets = ["holds-to-bound", "123456789012", 'b", "c_1', "kafka"]
  rememberSecrets(secrets.flatMap((password) => findSecretsInData({ password })))
  const kept = { verdict: "holds-to-bound", seed: 123456789012, list: ["b", "c_1"], model: "kafka" }
  const json = JSON.stringify({ ...kept, says: 'as b", "c_1', password: "kafka" }, null, 2)
  expect(JSON.parse(maskOutput(json))).toEqual({ ...kept, says: "as ***", password: "***" })
})

test("an error does not quote a secret of a file that has been read", () => {
  parseText("- ssl.key.password=made-up-7", "a.yaml")
  expect(new QuorateError("BAD_SPEC", 'found "made-up-7"').message).toBe('found "***"')
})

test("a stored configuration loses its secrets, and nothing else", () => {
  const text = `# sasl.password: old
token: abc
kafka:
  profile: 0.10
  ssl.key.password: 123456 # or older
  ssl.keystore.key: |
    abc
  sasl.oauthbearer.token.endpoint.url: https://ann:made-up@host/token
`
  const kafka = {
    profile: 0.1,
    "ssl.key.password": "***",
    "ssl.keystore.key": "***",
    "sasl.oauthbearer.token.endpoint.url": "https://ann:***@host/token",
  }
  const dropped = dropSecretsFromYaml(text)
  expect(parseText(dropped, "a.yaml").data).toEqual({ token: "abc", kafka })
  expect(dropped).toContain("profile: 0.10\n")
  expect(dropped).not.toContain("old")
  expect(dropSecrets(parseText(text, "a.yaml").data)).toEqual({ token: "abc", kafka })
})

test("the rest of a password after a comma is not repeated as a key", () => {
  const read = () => parseText("kafka: { ssl.key.password: made,up-tail,more, brokers: 3 }", "s.yaml")
  expect(read).toThrow("expected quotes around the value of ssl.key.password")
  expect(read).not.toThrow(/up-tail|more/)
})
