import { expect, test } from "vitest"
import { type RegisterRun, registerHistory } from "../../../../test/generated/register-history.ts"
import { judgeHistory } from "../judge-history.ts"
import { historyOf } from "../read/history.ts"
import type { JudgeHistoryOptions } from "../report-on.ts"

const header = { format: "quorate-history/1", system: "register", config: { initial: "nil" } }
const checkRegisters = (lines: readonly object[], options?: JudgeHistoryOptions) =>
  judgeHistory(historyOf([header, ...lines]), options)

const busy = (run: Partial<RegisterRun>) =>
  registerHistory({ operations: 500, clients: 5, values: 5, lost: 0.02, seed: 1, ...run })

const asks = (process: string, f: string, value?: unknown) => ({ process, type: "invoke", f, value })
const writes = (value: unknown) => [asks("writer", "write", value), { process: "writer", type: "ok" }]
const reads = (value: unknown) => [asks("reader", "read"), { process: "reader", type: "ok", value }]

test("a history that is longer than the memory of a search is decided", () => {
  const lines = busy({ operations: 400_000 })
  expect(checkRegisters([...lines, ...writes("old"), ...writes("new"), ...reads("old")]).violation?.line).toBe(
    lines.length + 7,
  )
})
