import { expect, test } from "vitest"
import {
  claims,
  expires,
  fault,
  type Line,
  leads,
  lockEvents,
  releases,
  sends,
} from "../../../../test/helpers/chaos/lock-events.ts"
import type { LockTimeLimits } from "./events.ts"
import { explainUntestable } from "./obstacles.ts"
import { learnLimits } from "./terms.ts"
import { decideLockVerdict } from "./verdict.ts"

const limits = { session: 6, gap: 0.2, turn: 0, overlap: 6, timeout: 30, start: 120 }
const queue = [...claims("A", 0), ...claims("B", 0)]
const deposed = [...queue, ...fault(2), ...expires("A", 2)]
const exits = (instance: string, more = {}): Line[] => [
  [3, "exit", { instance, isRequested: false, restarts: false, ...more }],
]
const big = 2n ** 60n
const up = [[0, "up", { instance: "A" }]] as Line[]

const broken: Line[] = [[10, "harnessError", { message: "" }]]
const busy = (until: number): Line[] => Array.from({ length: until }, (_, at) => [at + 1, "saturation", { seconds: 1 }])
const elected = (instance: string, from: number, to: number): Line[] =>
  leads(instance, from, to).map(([at]) => [at, "report", { instance, electedAt: from }])
const removed: Line[] = [
  ...claims("A", 0),
  ...leads("A", 1, 2),
  [2, "fault", { fault: { kind: "remove-instance" }, lanes: ["A"] }],
  [2, "faultsEnded", {}],
]
const restart: Line[] = [
  [3, "start", { instance: "C" }],
  [23, "up", { instance: "C" }],
]

/** A and B alternate every 10 ms. The reports of A arrive `late`. */
const turns = (late: number, claim = claims): Line[] =>
  Array.from({ length: 400 }, (_, turn) => {
    const name = turn % 2 ? "A" : "B"
    const at = turn / 100
    return [...claim(name, at), ...leads(name, at + (turn % 2) * late, undefined, BigInt(turn))]
  }).flat()

test.each<[string, string, Line[][], number?]>([
  ["one leader", "passed", [queue, leads("A", 1, 20)]],
  ["quick turns", "passed", [turns(0)]],
  ["quick turns with late output", "passed", [turns(0.3)]],
  ["quick turns with persistent nodes", "passed", [turns(0, (name, at) => sends(name, at, "create"))]],
  ["quick turns without a claim", "one-leader", [turns(0, () => [])]],
  ["quick turns by setData", "ambiguous", [turns(0, (name, at) => sends(name, at, "setData"))]],
  ["a stray report at each end of a term", "passed", [queue, leads("A", 1, 5), leads("B", 1.1), leads("B", 4.9)]],
  ["a brief overlap after an expiry", "passed", [deposed, leads("A", 1, 7), leads("B", 2.1, 20)]],
  ["a lasting overlap after an expiry", "one-leader", [deposed, leads("A", 1, 9), leads("B", 2.1, 20)]],
  ["the same, while A competes again", "one-leader", [deposed, claims("A", 5), leads("A", 1, 9), leads("B", 2.1, 20)]],
  [
    "a brief overlap after a long pause",
    "passed",
    [queue, leads("A", 1, 2), fault(2, 18), expires("A", 8), leads("B", 8.1, 20), claims("A", 18), leads("A", 18, 20)],
  ],
  ["a brief overlap of live sessions", "one-leader", [queue, fault(2), leads("A", 1, 4), leads("B", 3.1, 9)]],
  ["a release before the work is done", "one-leader", [queue, releases("A", 3), leads("A", 1, 4), leads("B", 3.1, 9)]],
  [
    "a former holder that deletes its successor's node",
    "one-leader",
    [
      deposed,
      [[3, "node", { instance: "B", session: "1", path: "/B", isOwned: false, deletedBy: "A" }]],
      claims("A", 3),
      leads("A", 3, 4),
      leads("B", 2.1, 4.1),
    ],
  ],
  ["an overlap before a harness error", "one-leader", [deposed, leads("A", 1, 9), leads("B", 2.1, 9), broken]],
  ["an overlap after a harness error", "harnessError", [queue, leads("A", 1, 20), leads("B", 11.1, 20), broken]],
  [
    "a revocation that is logged late",
    "passed",
    [queue, releases("A", 3), claims("A", 3), elected("A", 1, 5), elected("B", 3.1, 9)],
  ],
  ["two elections without a release", "one-leader", [queue, elected("A", 1, 5), elected("B", 3.1, 9)]],
  ["a survivor that has only registered", "noStandby", [removed, claims("B", 1)], 33],
  ["a survivor that has competed", "leads-again", [removed, sends("B", 1, "create", { path: "/A" })], 33],
  ["a survivor that was ready", "leads-again", [removed, [[1, "ready", { instance: "B" }]]], 33],
  ["no successor yet on busy cores", "passed", [deposed, busy(40)], 40],
  ["no successor yet after a slow restart", "passed", [deposed, restart], 52],
  ["no successor after a slow restart", "leads-again", [deposed, restart], 54],
  ["no successor yet", "passed", [deposed, leads("A", 1, 2)], 31],
  ["no successor", "leads-again", [deposed, leads("A", 1, 2)], 33],
  ["no successor on starved servers", "slow", [deposed, leads("A", 1, 2), [[30, "lag", { seconds: 15 }]]], 33],
  ["a queue that blocks later", "leads-again", [queue, fault(2), leads("A", 1, 5)], 36],
  ["no leader during a fault", "passed", [queue, leads("A", 1, 2), fault(2).slice(0, 1)], 99],
  ["no leader without a fault", "slow", [queue, leads("A", 1, 2)], 33],
  ["no instance", "exited", [deposed, exits("A"), exits("B")]],
  ["a higher token beyond 2^53", "passed", [deposed, leads("A", 1, 2, big), leads("B", 3, 4, big + 1n)]],
  ["the same token", "tokens-increase", [deposed, leads("A", 1, 2, 7n), leads("B", 3, 4, 7n)]],
  ["a lower token", "tokens-increase", [deposed, leads("A", 1, 2, big + 1n), leads("B", 3, 4, big)]],
  ["a former leader's token", "passed", [deposed, leads("A", 1, 5, 1n), leads("B", 2.1, 9, 2n)]],
  ["a leader that was paused before its first report", "passed", [deposed, leads("B", 3, 9, 2n), leads("A", 6, 6, 1n)]],
  [
    "a token that is used again",
    "tokens-increase",
    [queue, leads("A", 1, 2, 1n), claims("A", 3), leads("B", 3, 4, 2n), leads("A", 5, 6, 1n)],
  ],
])("%s: %s", (_, expected, parts, now = 20) => {
  const { violation, undecided } = decideLockVerdict(lockEvents(...parts), limits, now)
  expect(violation?.property ?? undecided?.cause ?? "passed").toBe(expected)
})

test.each<[string, boolean, Line[][]]>([
  ["an overlap goes on", true, [deposed, leads("A", 1, 4), leads("B", 2.1, 4.1)]],
  ["a former leader has no successor yet", true, [deposed, leads("A", 1, 4)]],
  ["only the node of a former session is gone", false, [deposed, claims("A", 1, "2"), leads("A", 3, 4)]],
])("if %s, the run stays open: %s", (_, isOpen, parts) =>
  expect(decideLockVerdict(lockEvents(...parts), limits, 4.2).isOpen).toBe(isOpen),
)

test.each<[string, boolean, number, Line[][]]>([
  ["of live sessions", false, 4, [queue]],
  ["that late output can explain", true, 3, [queue]],
  ["just above its limit", false, 9, [deposed]],
  ["just above its limit on busy cores", true, 9, [deposed, busy(9)]],
  ["far above its limit on busy cores", false, 12, [deposed, busy(12)]],
])("an overlap %s must repeat or grow: %s", (_, mustRepeat, now, parts) => {
  const verdict = decideLockVerdict(lockEvents(...parts, leads("A", 1, now), leads("B", 2.1, now)), limits, now)
  expect(verdict).toMatchObject({ violation: { mustRepeat }, isGrowing: mustRepeat })
})

test("a former holder may finish its turn, unless the user says otherwise", () => {
  const events = lockEvents([[0, "session", { instance: "A", timeout: 6 }]], queue, leads("A", 1, 5), releases("A", 5))
  expect(learnLimits(events, { startTimeout: 1 })).toMatchObject({ session: 6, turn: 4, overlap: 8, timeout: 30 })
  expect(learnLimits(events, { overlap: 1, startTimeout: 1 }).overlap).toBe(1)
})

const session: Line[] = [[0, "session", { instance: "A", timeout: 40 }]]

test("the timeout outlasts a session, also if no lock was abandoned in the first run", () => {
  expect(learnLimits(lockEvents(session, queue, leads("A", 1, 5)), { startTimeout: 1 }, 40).timeout).toBe(80)
})

const dies = (instance: string, at: number): Line[] => [[at, "exit", { instance, isRequested: false, restarts: true }]]
const firstTurn = [...session, ...queue, ...leads("A", 1, 3)]
const abandoned = [...firstTurn, ...dies("A", 4)]
const deadWaiter = [...claims("C", 0), ...dies("C", 2), ...expires("C", 42)]

test.each<[string, Partial<LockTimeLimits>, Line[][]]>([
  [
    "a holder that exits without a release",
    { gap: 1, turn: 3, handover: 6, overlap: 40, timeout: 30 },
    [abandoned, expires("A", 42), leads("B", 42, 44)],
  ],
  [
    "a successor that is slow to report",
    { gap: 21, turn: 3, handover: 6, overlap: 63, timeout: 108 },
    [abandoned, expires("A", 42), leads("B", 62, 64)],
  ],
  [
    "two sessions that expire side by side",
    { gap: 1, turn: 3, handover: 6 },
    [abandoned, deadWaiter, expires("A", 44), leads("B", 44, 46)],
  ],
  [
    "two sessions that expire in a row",
    { gap: 1, turn: 3, handover: 12, overlap: 40, timeout: 52 },
    [abandoned, claims("C", 0), expires("A", 44), dies("C", 44), expires("C", 84), leads("B", 84, 86)],
  ],
  [
    "a dead waiter at the head of the queue",
    { gap: 2, turn: 4, handover: 6 },
    [firstTurn, deadWaiter, releases("A", 5), leads("B", 42, 44)],
  ],
  ["a dead waiter behind a slow holder", { gap: 47, turn: 0, handover: 0 }, [firstTurn, deadWaiter, leads("A", 50)]],
  [
    "a node that blocks nobody",
    { gap: 7, turn: 4, handover: 0 },
    [firstTurn, deadWaiter, releases("A", 5), leads("B", 10, 50)],
  ],
  [
    "a release before the exit",
    { gap: 7, turn: 3, handover: 0 },
    [firstTurn, releases("A", 4), dies("A", 5), leads("B", 10, 12)],
  ],
  ["a close just after the exit", { gap: 2, turn: 3, handover: 0 }, [abandoned, expires("A", 4.1), leads("B", 5, 7)]],
  [
    "a live holder whose session expires",
    { gap: 39, turn: 41, handover: 0 },
    [firstTurn, expires("A", 42), leads("B", 42, 44)],
  ],
])("the profile of %s is %j", (_, expected, parts) =>
  expect(learnLimits(lockEvents(...parts), { startTimeout: 1 }, 6)).toMatchObject(expected),
)

test.each<[string, string, Line[][], number]>([
  ["a session that has yet to expire", "passed", [abandoned], 43],
  ["a session that has just expired", "passed", [abandoned, expires("A", 44)], 45],
  ["a second abandoned lock", "passed", [abandoned, expires("A", 42), leads("B", 42, 44), dies("B", 45), restart], 85],
  ["no successor after the expiry", "slow", [abandoned, expires("A", 44)], 170],
  ["no successor after a release", "slow", [firstTurn, releases("A", 3), dies("A", 4)], 34],
  [
    "a lasting overlap after an abandoned lock",
    "one-leader",
    [abandoned, expires("A", 42), leads("B", 42, 95), expires("B", 44), claims("C", 5), leads("C", 44.1, 95)],
    95,
  ],
])("with the limits of its own run, %s: %s", (_, expected, parts, now) => {
  const events = lockEvents(...parts)
  const { violation, undecided } = decideLockVerdict(events, learnLimits(events, { startTimeout: 1 }), now)
  expect(violation?.property ?? undecided?.cause ?? "passed").toBe(expected)
})

test.each<[string, Line[][]]>([
  ["never connected: A terminates with exit code 1", [exits("A", { error: "exit code 1" })]],
  ["PORT={port}", [up, exits("B", { error: "exit code 1" })]],
  ["flush the output", [up, queue]],
  ["only once", [up, leads("A", 1)]],
  ["chroot", [up, sends("A", 1, "create", { error: "NoNode" })]],
])("an application that cannot be tested is told: %s", (says, parts) =>
  expect(
    explainUntestable(lockEvents(...parts), { hasConflict: says === "PORT={port}", hasConnectionError: true }),
  ).toContain(says),
)

test.each([
  [undefined, "for a fixed address --port"],
  [0, "for a fixed address --port"],
  [2181, "listens on 127.0.0.1:2181"],
])("with the port %s, an application that never connects is told: %s", (port, says) =>
  expect(explainUntestable(lockEvents(), {}, port)).toContain(says),
)

test("turns that are too short to overlap do not count as checks", () => {
  const checksOf = (lines: Line[]) => decideLockVerdict(lockEvents(lines), limits, 5).checks["one-leader"]
  expect([turns(0), leads("A", 1, 1.4), leads("A", 1, 1.6)].map(checksOf)).toEqual([0, 0, 4])
})
