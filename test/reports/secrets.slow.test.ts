// Plants a secret in each kind of input, and looks for it in all that the command prints and writes.

import { execFileSync } from "node:child_process"
import { join } from "node:path"
import { inspect } from "node:util"
import { assertRuns, assertScenario, clusterRuns, defineScenario, saveIncident, simulate, timelineOf } from "quorate"
import { afterEach, expect, onTestFinished, test, vi } from "vitest"
import {
  chaosArguments,
  composeFile,
  input,
  newFolder,
  quorumAdapter,
  readFolder,
  runQuorate,
  withFlags,
} from "../helpers/checking-commands.ts"
import { startFakeZooKeeper } from "../helpers/fake-zookeeper/index.ts"
import { posixTest } from "../helpers/posix.ts"

/** Every secret has these letters, which no escape changes. */
const marker = "zqxj"
let count = 0

/** Each is new, because Quorate remembers the secrets that it has seen. */
function newSecret(kind: "word" | "signs"): string {
  count += 1
  const word = `${marker}${[...count.toString(26)].map((digit) => String.fromCharCode(97 + Number.parseInt(digit, 26))).join("")}`
  return kind === "word" ? word : `<${word}&'é\\ "${word}>`
}

const findLeaks = (outputs: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(outputs).flatMap(([name, text]) =>
    [...text.matchAll(new RegExp(`.{0,60}${marker}.{0,20}`, "g"))].map(([around]) => `${name}: ${around}`),
  )

afterEach(() => void vi.unstubAllEnvs())

/** Settings under which a lost disk loses a record. */
const weak = () => ({
  "default.replication.factor": 1,
  "ssl.keystore.password": newSecret("word"),
  "ssl.truststore.password": newSecret("signs"),
  "sasl.jaas.config": `PlainLoginModule required user_ann="${newSecret("word")}";`,
  "sasl.oauthbearer.token.endpoint.url": `https://ann:${newSecret("word")}@localhost/token`,
})
const events = ["write", "lose-disk 1"] as const
const incident = (): string => input("incident.yaml", { model: "kraft", config: { kafka: weak() }, events })
const scenario = (): string =>
  input("scenario.yaml", {
    model: "kraft",
    about: "A lost disk",
    otherBudgets: 0,
    config: { kafka: weak(), budgets: { records: 1, brokerCrashes: 1, lostDisks: 1 } },
    run: { runs: 40 },
  })
const compose = (): string =>
  composeFile({ KAFKA_SSL_KEYSTORE_PASSWORD: newSecret("word"), KAFKA_SSL_KEY_PASSWORD: newSecret("signs") })
const set = (secret: string): readonly string[] => ["--set", `kafka.ssl.key.password=${secret}`]
const properties = (secret: string): string => input("client.properties", `ssl.key.password=${secret}\n`)

async function wrongZooKeeper(): Promise<readonly string[]> {
  const server = await startFakeZooKeeper("returns the name for the path")
  onTestFinished(() => server.close())
  return [server.url, "--feature", "nodes", "--runs", "6"]
}

function printingAdapter(secret: string, then = ""): readonly string[] {
  vi.stubEnv("API_TOKEN", secret)
  return quorumAdapter(["write", "crash"], `console.error("login", process.env.API_TOKEN); ${then}`)
}

const lostValue = (value: string): string =>
  input(
    "history.ndjson",
    [
      { format: "quorate-history/1", system: "kafka" },
      { process: 1, type: "ok", f: "produce", partition: "orders-0", offset: 0, value },
      { process: 2, type: "ok", f: "fetch", partition: "orders-0", offset: 0, final: true, records: [] },
    ]
      .map((line) => `${JSON.stringify(line)}\n`)
      .join(""),
  )

const files = { html: "page.html", junit: "junit.xml", "trace-dir": "traces", save: "saved.json" } as const
const ofModel = ["html", "junit", "trace-dir"] as const

type Row = readonly [
  name: string,
  code: number,
  argv: (secret: string) => readonly string[] | Promise<readonly string[]>,
  outputs?: readonly (keyof typeof files)[],
]

const results: readonly Row[] = [
  ["check of a scenario", 1, (one) => ["check", scenario(), ...set(one)], ofModel],
  ["check with a section", 1, () => ["check", scenario(), "--set", `kafka=${JSON.stringify(weak())}`]],
  ["check of an incident", 1, (one) => ["check", incident(), ...set(one), "--runs", "3"], ofModel],
  ["replay", 1, (one) => ["replay", incident(), ...set(one)], ["html", "junit"]],
  ["replay --shrink", 1, (one) => ["replay", "KIP-101", ...set(one), "--shrink", "--trace-dir", newFolder()]],
  ["judge", 1, (one) => ["judge", lostValue(JSON.stringify({ password: one }))], ["html", "junit"]],
  ["survive", 1, () => ["survive", compose(), "--require", "a disk", "--all", "--events", "4"], ofModel],
  [
    "test",
    1,
    async (one) => ["test", ...(await wrongZooKeeper()), "--command-config", properties(one)],
    ["html", "junit", "save"],
  ],
  [
    "test --adapter",
    1,
    (one) => ["test", "--adapter", "--verbose", "--", ...printingAdapter(newSecret("word")), "--token", one],
    ["junit", "save"],
  ],
]

const errors: readonly Row[] = [
  ["an adapter that fails", 65, (one) => ["test", "--adapter", "--", ...printingAdapter(one, "process.exit(1)")]],
  ["a misspelt section", 65, (one) => ["check", "kip-101", "--set", `kafak.password=${one}`]],
  ["--set without =", 64, (one) => ["check", "kip-101", "--set", "kafka.ssl.key.password", one]],
  ["--set with a colon", 64, (one) => ["check", "kip-101", "--set", `kafka.ssl.key.password: ${one}`]],
  [
    "a line of properties in YAML",
    65,
    (one) => ["check", input("a.yaml", { model: "kraft", about: "A", config: { kafka: `ssl.key.password=${one}` } })],
  ],
  ["a syntax error", 65, (one) => ["replay", input("a.yaml", `config:\n  ssl.key.password: *${one}: [\n`)]],
  ["a URL of test", 64, (one) => ["test", `kafka://ann:${one}@127.0.0.1:1`]],
  ["a URL of survive", 64, (one) => ["survive", `kafka://ann:${one}@127.0.0.1:1`]],
  ["a user of serve", 64, (one) => ["serve", "--user", `:${one}`]],
  ["a setting of serve", 64, (one) => ["serve", "--set", `ssl.keystor.password=${one}`]],
  ["a variable of chaos", 64, (one) => ["chaos", "--input", "a", "--env", `DB_PASSWORD:${one}`, "--", "true"]],
  ["a config of chaos", 65, (one) => ["chaos", "--config", input("a.yaml", { runs: `password=${one}` })]],
]

const rows = [
  ...results.map((row) => ["signs", row[0], row] as const),
  ...errors.flatMap((row) => [["word", row[0], row] as const, ["signs", row[0], row] as const]),
]

test.each(rows)("a secret of the kind %s stays out of %s", async (kind, _, [, code, argv, outputs = []]) => {
  const folder = newFolder()
  const words = await argv(newSecret(kind))
  const text = await runQuorate(withFlags(words, ...outputs.flatMap((one) => [`--${one}`, join(folder, files[one])])))
  const json = await runQuorate(withFlags(words, "--json"))
  expect([text.code, json.code], text.err).toEqual([code, code])
  expect(() => JSON.parse(json.out)).not.toThrow()
  const written = readFolder(folder)
  expect(outputs.filter((one) => !Object.keys(written).some((name) => name.startsWith(files[one])))).toEqual([])
  expect(findLeaks({ text: text.out + text.err, json: json.out + json.err, ...written })).toEqual([])
})

test("no secret is in shards, which still merge", async () => {
  const words = ["check", scenario(), ...set(newSecret("signs")), "--json", "--shard"]
  const shards = [(await runQuorate([...words, "1/2"])).out, (await runQuorate([...words, "2/2"])).out]
  const { code, out, err } = await runQuorate(["merge", ...shards.map((text) => input("shard.json", text))])
  expect(code, err).toBe(1)
  expect(findLeaks({ shards: shards.join(), out, err })).toEqual([])
})

test("no secret is in the library's timelines, files and errors", async () => {
  const setup = { model: "kraft", config: { kafka: weak() } } as const
  const folder = newFolder()
  const cluster = simulate(setup, events)
  const saved = saveIncident(cluster, folder)
  const errorOf = async (work: () => unknown): Promise<string> =>
    inspect(
      await (async () => work())().then(
        () => expect.fail("expected an error"),
        (error) => error,
      ),
      { depth: 9 },
    )
  const budgets = { records: 1, brokerCrashes: 1, lostDisks: 1 }
  const runs = clusterRuns(setup, { search: "basic", weights: { write: 1, "lose-disk": 1 }, otherWeights: 0 })
  const withDisk = defineScenario({ ...setup, otherBudgets: 0, config: { ...setup.config, budgets } })
  const outputs = {
    timeline: timelineOf(cluster),
    suite: await errorOf(() => assertRuns(runs, { traceDir: folder, seed: 1, runs: 10 })),
    search: await errorOf(() => assertScenario(withDisk, { traceDir: folder, seed: 1, runs: 40 })),
    invalid: await errorOf(() => simulate({ ...setup, config: { kafka: `password=${newSecret("signs")}` as never } })),
  }
  expect([outputs.suite, outputs.search]).toEqual(Array(2).fill(expect.stringContaining("one replica")))
  expect(findLeaks({ ...outputs, ...readFolder(folder) })).toEqual([])
  expect((await runQuorate(["replay", saved])).code).toBe(1)
})

test("a password that is a word of the result changes nothing", async () => {
  const replayWith = async (password: string): Promise<unknown> => {
    vi.stubEnv("DB_PASSWORD", password)
    const { out } = await runQuorate(["replay", file, "--json", ...set(password)])
    return { ...JSON.parse(out), seconds: 0 }
  }
  const file = incident()
  const plain = await replayWith(newSecret("word"))
  for (const password of ["kafka", "orders-0", "violated", "1"]) expect(await replayWith(password)).toEqual(plain)
})

posixTest("chaos keeps secrets out of all its files, and the printed command replays the failure", async () => {
  const [inherited, given, flag, setting] = [
    newSecret("signs"),
    newSecret("word"),
    newSecret("signs"),
    newSecret("word"),
  ]
  vi.stubEnv("API_TOKEN", inherited)
  const start = `
    const { API_TOKEN: one, DB_PASSWORD: other } = process.env
    if (!other) process.exit(1)
    console.log(one, other, process.argv.at(-1), JSON.stringify({ one }), encodeURIComponent(one))
    process.stderr.write("error: " + one.slice(0, 4))
    setTimeout(() => process.stderr.write(one.slice(4) + "\\n"), 50)`
  const folder = newFolder()
  const flags = (["html", "junit", "save"] as const).flatMap((one) => [`--${one}`, join(folder, files[one])])
  const secrets = ["--env", `DB_PASSWORD=${given}`, "--set", `ssl.key.password=${setting}`, "--logs", folder]
  const found = await runQuorate([
    "chaos",
    ...flags,
    ...secrets,
    ...chaosArguments("commits first", start),
    "--token",
    flag,
  ])
  expect(found.code, found.err).toBe(1)

  const [, command = ""] = /^Run again: quorate (.*)/m.exec(found.out) ?? []
  expect(command).toContain('--env DB_PASSWORD="$DB_PASSWORD"')
  const env = { DB_PASSWORD: given, SSL_KEY_PASSWORD: setting, TOKEN: flag }
  const words = execFileSync("sh", ["-c", `printf '%s\\0' ${command}`], { env, encoding: "utf8" })
    .split("\0")
    .slice(0, -1)
  const again = await runQuorate(withFlags(words, "--json", "--logs", folder))
  expect([again.code, JSON.parse(again.out).verdict]).toEqual([1, "violated"])

  const written = readFolder(folder)
  expect(Object.values(written).join()).toContain("| error: ***\n")
  expect(findLeaks({ text: found.out + found.err, json: again.out + again.err, ...written })).toEqual([])
})
