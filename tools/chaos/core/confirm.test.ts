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

const stall = { property: "catches-up", message: "no progress", mustRepeat: true }
const loss = { property: "at-least-once", message: "a is missing", mustRepeat: false }

/** `respond` gives the result of a plan, by its first fault and the number of parallel runs. */
async function confirmWith(
  violation: object,
  respond: (kind: string, parallel: number) => object,
  simpler: object[][] = [],
) {
  const plan = [{ kind: "fail" }]
  const runner = {
    seconds: 0,
    reportProgress() {},
    async runAll(
      { parallel }: { parallel: number },
      next: () => { plan: typeof plan },
      isEnough: (result: object, job: object) => boolean,
    ) {
      for (let job = next(); job; job = next())
        if (isEnough({ fired: job.plan, ...(job.plan[0] && respond(job.plan[0].kind, parallel)) }, job)) return
    },
  }
  const found = { plan, fired: plan, violation }
  const hasSameCause = (result: { violation: object }) => result.violation === violation
  const trial = {
    found,
    seconds: 1,
    changes: {},
    simplify: () => simpler,
    hasSameCause,
    checkControl() {},
    buildFailure: () => ({}),
  }
  return (await confirm({ parallel: 4 } as never, runner as never, trial as never))[1]
}

test("a stall on an overloaded machine counts only if it also happens alone", async () => {
  const overloaded = { violation: stall, isOverloaded: true }
  expect(await confirmWith(stall, () => overloaded)).toMatchObject({ failure: { repeats: 4 } })
  expect(await confirmWith(stall, (_, parallel) => (parallel > 1 ? overloaded : {}))).toMatchObject({
    undecided: expect.stringContaining("overloaded"),
  })
})

test.each([
  ["kill", /kill|fail/],
  ["fail", /fail/],
])("%s is reported if %s shows the loss", async (kind, losing) => {
  const respond = (one: string) => (losing.test(one) ? { violation: loss } : {})
  expect(await confirmWith(loss, respond, [[{ kind: "kill" }]])).toMatchObject({ failure: { plan: [{ kind }] } })
})

test("a rejected write is reported if a kill loses a record for another reason", async () => {
  const respond = (kind: string) => ({ violation: kind === "kill" ? { ...loss, message: "b is skipped" } : loss })
  expect(await confirmWith(loss, respond, [[{ kind: "kill" }]])).toMatchObject({
    failure: { plan: [{ kind: "fail" }] },
  })
})
