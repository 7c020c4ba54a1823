import { mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { parseListenerOptions } from "./listeners.ts"
import { readSettingsFiles } from "./settings-file.ts"

test.each([
  [`{ KAFKA_A: "\${PARTS:-2}" }`, "8"],
  [`{ KAFKA_A: "\${OTHER:-2}" }`, "2"],
  ["[KAFKA_A]", "80"],
  ["{ KAFKA_A: }", "80"],
])("with a .env beside it, the environment %s gives %s", (environment, value) => {
  const file = temporaryFile("compose.yaml", `services:\n  kafka:\n    environment: ${environment}`)
  writeFileSync(join(file, "../.env"), `export PARTS="8" # eight\r\nKAFKA_A=\${PARTS}0\nKAFKA_B=1`)
  expect(readSettingsFiles([file])).toEqual({ KAFKA_A: value })
})

test("files that are not read get a note, and a folder called .env is skipped", () => {
  const file = temporaryFile("compose.yaml", `services:\n  k: { env_file: a.env, environment: ["KAFKA_A=\${A:-2}"] }`)
  mkdirSync(join(file, "../.env"))
  writeFileSync(join(file, "../compose.override.yaml"), "")
  const notes: string[] = []
  expect(readSettingsFiles([file], (line) => notes.push(line))).toEqual({ KAFKA_A: "2" })
  expect(notes).toEqual([expect.stringContaining("env_file"), expect.stringContaining("compose.override.yaml")])
})

test.each([
  ["feedfeed00000002", "expected PEM, found a Java keystore"],
  ["30820a4e02010330", "expected PEM, found a PKCS12 keystore"],
  ["308202f3308201db", "in DER format"],
  ["1f8b080000000000", "found a binary file"],
])("a certificate file that begins with %s is rejected: %s", (hex, message) => {
  const file = temporaryFile("broker.jks", Buffer.from(hex, "hex"))
  expect(() => parseListenerOptions({ "tls-cert": file })).toThrow(message)
})
