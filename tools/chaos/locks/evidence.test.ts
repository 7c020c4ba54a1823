import { devNull } from "node:os"
import { expect, test } from "vitest"
import { lockEvents } from "../../../test/helpers/chaos/lock-events.ts"
import { RunLog } from "../core/log.ts"
import { findLastErrorLine } from "./evidence.ts"
import type { LockRun } from "./run/run-plan.ts"

test.each<[string, string[], string | undefined]>([
  ["several errors", ["error: first", "panic: second", "  at fail (main.js:1)", "bye"], "panic: second"],
  ["no error", ["bye"], undefined],
  ["a secret", ["error: hunter2 is wrong"], "error: *** is wrong"],
  ["a control character", ["error: \u001b[2J"], expect.not.stringContaining("\u001b")],
])("the last error line of an instance with %s", (_, lines, expected) => {
  const mask = (text: string): string => text.replaceAll("hunter2", "***")
  const log = new RunLog(devNull, () => 1, mask)
  for (const line of lines) log.print("A", line)
  log.print("B", "error: of another instance")
  log.close()
  const run: Partial<LockRun> = { events: lockEvents(), log, servers: 1, seconds: 2 }
  expect(findLastErrorLine(run as LockRun, "A")).toEqual(expected)
})
