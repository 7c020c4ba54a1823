import { execFileSync } from "node:child_process"
import { expect, test } from "vitest"
import { program } from "../../../test/helpers/processes.ts"

test("memory counts as full while a search keeps its rows, but not after it has dropped them", () => {
  // A process of its own, because this one may still give back the memory of earlier tests, which would make room too.
  const [node = "", ...args] = program(
    'import { newMemoryWatch } from "src/cli/process/memory-watch.ts"',
    'import { newReturnableWords } from "src/engine/exhaustive/parts/shared-words.ts"',
    "const megabyte = 2 ** 20",
    "let time = 0",
    "const memory = newMemoryWatch(() => ++time)",
    "const rows = Array.from({ length: 300 }, () => newReturnableWords(megabyte / 4).fill(1))",
    "const most = memory().used",
    "const needed = (rows.length / 2) * megabyte",
    "const kept = memory(most, needed)",
    "rows.length = 0",
    "const dropped = memory(most, needed)",
    "console.log(JSON.stringify({ most, needed, kept, dropped }))",
  )
  const { most, needed, kept, dropped } = JSON.parse(execFileSync(node, args, { encoding: "utf8" }))
  expect([kept.limit, dropped.limit]).toEqual([most, most])
  expect(kept.used + needed).toBeGreaterThanOrEqual(most)
  expect(dropped.used + needed).toBeLessThan(most)
})
