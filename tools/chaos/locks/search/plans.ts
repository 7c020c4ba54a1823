import * as fc from "fast-check"
import { groupBy } from "../../../../src/support/collections.ts"
import type { LockEvent, LockEvents } from "../judge/events.ts"
import { listOwnershipChanges, withoutSequence } from "../judge/nodes.ts"
import { lockFaults } from "../run/faults.ts"
import type { LockFault, LockFaultKind, LockTrigger } from "../types.ts"

/*
 * The fault plans for ZooKeeper. A step is one request of the application's lock recipe, as a run has shown it.
 * `schedule.ts` puts the plans in order.
 */

export type LockPlan = readonly LockFault[]

/**
 * Most plans end by removing the leader, because an orphaned node or a lost watch does no harm until another instance
 * must take over.
 */
const handover: LockFault = { kind: "remove-instance" }

const instanceFaults = ["silence", "expire-session", "kill", "pause", "disconnect", "short-silence", "stop"] as const
const serverFaults = ["quorum-loss", "short-quorum-loss", "crash-server", "isolate-server"] as const

/**
 * Each fault that needs no request, on the ensemble and on the leader. `quorum-loss` comes first, so that it is among
 * the few of these plans that `schedule.ts` runs early.
 */
export const leaderPlans: readonly LockPlan[] = [
  ...serverFaults.slice(0, 1),
  ...instanceFaults,
  ...serverFaults.slice(1),
].map((kind) => [{ kind }, handover])

/** The same on a waiter. With a third instance, a waiter's predecessor can go while the leader stays. */
export const waiterPlans: readonly LockPlan[] = [
  ...instanceFaults.map((kind): LockPlan => [{ kind, on: "waiter" }, handover]),
  [{ kind: "add-instance" }, { ...handover, on: "waiter" }, handover],
  [{ kind: "add-instance" }, handover, handover],
  [{ kind: "add-instance" }, { kind: "quorum-loss" }, handover],
]

/**
 * Each fault on all instances at once. Otherwise a healthy instance would hide that another never recovers, and the
 * lock's parent node would never be empty.
 */
export const allInstancePlans: readonly LockPlan[] = instanceFaults.map((kind) => [{ kind, on: "all" }, handover])

const atReconnect = (from: number): LockTrigger => ({ api: "connect", from, count: 1 })

const faultPairs: readonly LockPlan[] = [
  // The second fault comes during the first.
  [
    { kind: "short-silence", on: "waiter" },
    { kind: "expire-session", withPrevious: true },
  ],
  [{ kind: "kill" }, { kind: "short-quorum-loss", withPrevious: true }],
  [{ kind: "silence" }, { kind: "crash-server", withPrevious: true }],
  // The second fault interrupts the recovery from the first.
  [
    { kind: "disconnect", on: 1 },
    { kind: "expire-session", at: atReconnect(1) },
  ],
  [
    { kind: "disconnect", on: 2 },
    { kind: "silence", at: atReconnect(2) },
  ],
  // The second fault meets the state that the recovery from the first has left.
  [{ kind: "disconnect" }, { kind: "silence" }],
  [{ kind: "expire-session" }, { kind: "expire-session" }],
  [
    { kind: "expire-session", on: "all" },
    { kind: "disconnect", on: "all" },
  ],
]

/**
 * Plans with two faults. In the first two, the removal of the leader is one of them: its successor must recover alone,
 * or is cut off during the handover.
 */
export const combinedPlans: readonly LockPlan[] = [
  [handover, { kind: "silence" }],
  [
    { kind: "silence", on: "waiter" },
    { ...handover, withPrevious: true },
  ],
  ...faultPairs.map((pair) => [...pair, handover]),
]

/** Plans that reveal further steps: the requests of a successor, and those after a reconnect or in a new session. */
export const discoveryPlans: readonly LockPlan[] = [
  [{ ...handover, on: 1 }],
  [{ kind: "disconnect", on: 2 }],
  [{ kind: "disconnect", on: 1 }],
  [{ kind: "expire-session", on: 1 }],
]

/**
 * The steps that a run has shown after its last fault, as triggers. The requests of a loop count once, since they
 * differ only in ids.
 */
export function findRecipeSteps(
  { request, fault }: LockEvents,
  isWanted: (one: LockEvent<"request">) => boolean = () => true,
): readonly LockTrigger[] {
  const later = request.filter(({ number }) => number > (fault.at(-1)?.number ?? -1))
  // Slot 1 starts first and so leads, and slot 2 waits. Requests are alike if they agree in the previous API, the API,
  // the path without its ids, the error and `hasLed`. The first of each group becomes a step.
  return [2, 1].flatMap((from) => {
    const own = later.filter(({ slot }) => slot === from)
    const alike = groupBy(own.entries(), ([index, { api, path, error, hasLed }]) =>
      [own[index - 1]?.api, api, path?.replace(/[^/]*\d[^/]*/g, "*"), error, hasLed].join(),
    )
    return [...alike.values()]
      .filter(([[, first]]) => isWanted(first))
      .map(([[index, { api, hasLed }]]) => ({
        api,
        from,
        hasLed,
        count: own.slice(0, index + 1).filter((one) => one.api === api && one.hasLed === hasLed).length,
      }))
  })
}

/** The steps that may take a lock. A multi shows only its first path, so each one counts. */
export function findClaimSteps(events: LockEvents): readonly LockTrigger[] {
  const paths = new Set(listOwnershipChanges(events).flatMap(({ path }) => [path, withoutSequence(path)]))
  return findRecipeSteps(
    events,
    ({ api, path = "", error }) => !error && (api === "multi" || (api === "create" && paths.has(path))),
  )
}

/** Loses the request and the response of a step. The instance that was hit must then be able to lead alone. */
export function planLostMessages(before: LockPlan, at: LockTrigger, takesTurns: boolean): readonly LockPlan[] {
  const other: LockFault = { ...handover, on: at.from === 1 ? 2 : 1 }
  const isAlone = before.some(({ kind }) => kind === handover.kind)
  const after = isAlone ? [] : [takesTurns ? other : handover]
  return (["lose-request", "lose-response"] as const).map((kind) => [...before, { kind, at }, ...after])
}

/**
 * Loses the response to a request that takes the lock, and the quorum with it. No session expires without a quorum. So
 * a client that gives up its session meanwhile returns in a new one, and still finds the node of its old one. What
 * follows depends on when each client reconnects, so there are three plans: the leader is removed, a waiter is, or
 * nobody is.
 */
export function planLostClaim(before: LockPlan, at: LockTrigger): readonly LockPlan[] {
  const plan: LockPlan = [...before, { kind: "lose-response", at }, { kind: "quorum-loss", withPrevious: true }]
  if (before.some(({ kind }) => kind === handover.kind)) return [plan]
  return [[...plan, handover], [...plan, { ...handover, on: "waiter" }], plan]
}

/**
 * Lets the other instance act just before a step: the leader goes, or a rival overtakes. `before` has the faults that
 * lead up to the step. Instance 1 starts first and so leads, and `at.from` is the instance that sends the step.
 */
export function planRaces(before: LockPlan, at: LockTrigger): readonly LockPlan[] {
  if (before.some(({ on }) => on === 1)) return []
  if (at.from === 2) return [[...before, { ...handover, on: 1, at }]]
  return before.length === 0 && /create|setData|multi/.test(at.api) ? [[{ kind: "delay-request", at }]] : []
}

/** Up to three faults, of which the first may strike at a step. */
export function randomPlans(kinds: readonly LockFaultKind[], steps: readonly LockTrigger[]): fc.Arbitrary<LockPlan> {
  const settled = kinds
    .filter((kind) => lockFaults[kind].hits !== "message")
    .flatMap(
      (kind): LockPlan => (lockFaults[kind].hits === "instance" ? [{ kind }, { kind, on: "waiter" }] : [{ kind }]),
    )
  for (const kind of instanceFaults) if (kinds.includes(kind)) settled.push({ kind, on: "all" })
  const atStep = kinds
    .filter((kind) => !kind.endsWith("-instance"))
    .flatMap((kind) => steps.map((at) => ({ kind, at })))
  return fc
    .tuple(
      fc.constantFrom(...settled, ...atStep),
      fc.shuffledSubarray(settled, { maxLength: Math.min(1, settled.length) }),
    )
    .map(([first, more]) => [first, ...more, handover])
}
