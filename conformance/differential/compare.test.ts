import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { readBatches, writeBatch } from "../../tools/wire/kafka/records.ts"
import { allowedDifferences } from "./allowed.ts"
import { findDifferences } from "./compare.ts"
import { IdMapping } from "./ids.ts"

const paths = (kafka: object, served: object, ids = new IdMapping()): string[] =>
  findDifferences({ path: "", kafka, served }, ids, (name) => name === "foreign").map(({ path }) => path)

test("entries are paired by their names, and their order is a difference of its own", () => {
  const kafka = [{ name: "a", size: 1 }, { name: "b", size: 2 }, { name: "foreign" }]
  const served = [
    { name: "b", size: 3 },
    { name: "a", size: 1 },
    { name: "a", size: 1 },
  ]
  expect(paths(kafka, served)).toEqual(["[b].size", "[a']", ".order"])
})

test("ids are mapped one to one", () => {
  const ids = new IdMapping()
  const differs = (kafka: bigint, served: bigint) =>
    paths({ producerId: kafka }, { producerId: served }, ids).length > 0
  expect([differs(7n, 1n), differs(7n, 1n), differs(1n, 2n)]).toEqual([false, false, false])
  expect([differs(7n, 3n), differs(8n, 1n), differs(9n, -1n)]).toEqual([true, true, true])
  const { records } = ids.translate({ records: writeBatch(["v"], { id: 7n, epoch: 0, sequence: 0 }) })
  expect(readBatches(records)[0]?.producer.id).toBe(1n)
})

test("records are compared field by field", () => {
  expect(paths({ records: writeBatch(["a"]) }, { records: writeBatch(["b"]) })).toContain(".records[0].records[].value")
})

test("the manual lists exactly the allowed differences", () => {
  const rows = allowedDifferences.map(({ fields, reason }) => `| ${fields} | ${reason} |\n`)
  expect(readFileSync("docs/reference/serve.md", "utf8")).toContain(`|---|---|\n${rows.join("")}\n`)
})
