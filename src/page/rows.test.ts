import { expect, test } from "vitest"
import type { OperationBar } from "../oracle/history/timeline.ts"
import { layOutHistory } from "./rows.ts"

const bar = (process: string, from: number, to: number | null): OperationBar => ({
  process,
  request: "reads",
  answer: "1",
  outcome: to === null ? "open" : "ok",
  from,
  to,
})

test("a bar spans the rows from its request to its answer, and every column is filled once", () => {
  const bars = [bar("a", 2, 6), bar("b", 3, 4), bar("b", 5, null), bar("a", 7, 7)]
  const { columns, rows } = layOutHistory({ bars, remarks: [{ at: 8, text: "a fault" }], hidden: 0 })
  expect(columns.map(({ process }) => process)).toEqual(["a", "b"])
  expect(rows.map(({ at }) => at)).toEqual([2, 3, 4, 5, 6, 7, 7, 8])
  for (const column of columns.keys()) {
    const cells = rows.flatMap((row) => row.cells.filter((cell) => cell.column === column))
    expect(cells.reduce((sum, cell) => sum + cell.rows, 0)).toBe(rows.length)
  }
  const spans = rows.flatMap(({ at, cells }) => cells.flatMap((cell) => (cell.bar ? [[at, cell.rows]] : [])))
  expect(spans).toEqual([
    [2, 5],
    [3, 2],
    [5, 5],
    [7, 2],
  ])
  expect(rows.at(-1)?.remark).toBe("a fault")
})

test("a client with several open requests has a column for each, side by side", () => {
  const { columns } = layOutHistory({ bars: [bar("a", 2, 5), bar("b", 3, 9), bar("a", 4, 6)], remarks: [], hidden: 0 })
  expect(columns).toEqual([
    { process: "a", isFirst: true },
    { process: "a", isFirst: false },
    { process: "b", isFirst: true },
  ])
})
