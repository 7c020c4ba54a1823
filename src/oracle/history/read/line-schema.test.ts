import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { packageRoot } from "../../../support/package-root.ts"
import { historyLine } from "../judge-history.ts"

const schema = historyLine()
const isValid = (line: unknown): boolean => schema.safeParse(line).success

test("the schema accepts every line of a history", () => {
  const lines = readFileSync(join(packageRoot, "examples/lost-record.ndjson"), "utf8").trimEnd().split("\n")
  expect(lines.filter((line) => !isValid(JSON.parse(line)))).toEqual([])
})

test.each([
  { format: "quorate-history/2", system: "kafka" },
  { format: "quorate-history/1", system: "kafka", config: { unclean: true } },
  { process: 1, type: "invoke", f: "produce", value: "r0" },
  { process: 1, type: "invoke", f: "prduce", partition: "orders-0", value: "r0" },
  { process: 1, type: "ok", f: "fetch", records: ["r0"] },
  { type: "ok", f: "fetch" },
])("the schema refuses %j", (line) => expect(isValid(line)).toBe(false))
