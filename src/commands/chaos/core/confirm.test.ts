import { expect, test } from "vitest"
import { confirm } from "./confirm.ts"

test.each([
  [false, { failure: { says: "both lead for 40 s", repeats: 0 } }],
  [true, { undecided: expect.stringContaining("did not happen again") }],
])(
  "an early alarm that no rerun repeats is decided by the end of its run: mustRepeat %s",
  async (mustRepeat, expected) => {
    const plan = [{ kind: "disconnect" }]
    const run = { plan, fired: plan, violation: { property: "one-leader", message: "both lead for 40 s", mustRepeat } }
    const alarm = { property: "one-leader", message: "both lead for 12 s", mustRepeat: true }
    const found = { ...run, violation: alarm, final: Promise.resolve(run) }
    const runner = { seconds: 0, reportProgress() {}, async runAll() {} }
    const trial = { found, changes: {}, buildFailure: ({ violation }: typeof run) => ({ says: violation.message }) }
    const [, confirmation] = await confirm({} as never, runner as never, trial as never)
    expect(confirmation).toMatchObject(expected)
  },
)
