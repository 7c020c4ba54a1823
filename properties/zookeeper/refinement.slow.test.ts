import { describe, expect, test } from "vitest"
import { compareGrains, type GrainComparison } from "./refinement.ts"

const noBudgets = { serverCrashes: 0, writes: 0 }

/** Small bounds, within which every order of messages is searched. */
const cases: readonly (readonly [what: string, GrainComparison])[] = [
  ["a sync and a crash", { grain: "zab", given: { budgets: { ...noBudgets, serverCrashes: 1, reads: 1 } } }],
  [
    "a write, a watch and a leader given up",
    { grain: "zab", given: { budgets: { ...noBudgets, timeouts: 1, writes: 1, watches: 1 } }, besides: { cuts: 1 } },
  ],
  ["a node and an expiry", { grain: "zab", given: { budgets: { ...noBudgets, sessionExpiries: 1, creates: 1 } } }],
  ["a write and a close", { grain: "zab", given: { budgets: { ...noBudgets, writes: 1, closes: 1 } } }],
  ["a watch and an expiry", { grain: "server", given: { budgets: { ...noBudgets, sessionExpiries: 1, watches: 1 } } }],
  ["two writes and a watch", { grain: "server", given: { budgets: { ...noBudgets, writes: 2, watches: 1 } } }],
  ["two clients", { grain: "server", given: { clients: 2, budgets: { ...noBudgets, writes: 1, watches: 1 } } }],
]

describe("clients see nothing with a finer grain that they cannot see with grain atomic", () => {
  test.each(cases)("%s", (_what, comparison) => {
    const { excluded, pairs } = compareGrains(comparison)
    expect(excluded).toBeNull()
    expect(pairs).toBeGreaterThan(2000)
  })
})

describe("with a wrong choice they do see something else", () => {
  test("an operation that runs after the end of its session", () => {
    const given = { budgets: { ...noBudgets, closes: 1 } }
    const { excluded } = compareGrains({ grain: "server", given, wrong: { closingSessions: "accepted" } })
    expect(excluded?.at(-1)).toContain('"results":[{"ok":true},{"ok":true')
  })

  test("a response before the event that should come first", () => {
    const given = { budgets: { ...noBudgets, writes: 1, watches: 1 } }
    const { excluded } = compareGrains({ grain: "server", given, wrong: { watches: "replyFirst" } })
    expect(excluded).toHaveLength(4)
    expect(excluded?.at(-1)).toContain('"version":1')
  })
})
