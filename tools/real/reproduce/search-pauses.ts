// Finds the broker pauses that let real servers reproduce a trace whose violation needs a slow broker.
//
// The search runs in the model. It extends partial plans ("drafts") by the next event of the trace, by a resume, or by
// a new pause. It tries all drafts with one number of pauses before any with more, so the first plan found has the
// fewest. A plan is rejected if its result depends on the order in which a resumed broker does its work.

import { brokerIdsOf } from "../../../src/driver/instance/recording.ts"
import { listDelays } from "../../../src/driver/instance/schedules.ts"
import { sameData, toCanonicalJson } from "../../../src/engine/data.ts"
import type { BrokerId } from "../../../src/model/broker/index.ts"
import { type DryRun, finishDryRun, runEvent, startDryRun } from "./dry-run.ts"
import type { ExternalEvent } from "./events.ts"
import { brokerOf, isKill, pause, resume } from "./pause-events.ts"
import type { ReleaseModel } from "./release-model.ts"
import { pausesIn, simulateWithPauses } from "./simulate-pauses.ts"

/** The search gives up after so many pauses in one plan, or so many events in all. That takes a few seconds. */
const pausesMax = 3
const eventsMax = 1500

/** The beginning of a plan. */
interface PartialPlan {
  readonly dryRun: DryRun
  readonly events: readonly ExternalEvent[]
  /** How many events of the trace it has placed. */
  readonly placed: number
  /**
   * Kills of the trace that a pause replaces so far. The cluster would notice a kill soon, but it does not notice a
   * short pause. The kill happens when its pause ends.
   */
  readonly kills: readonly ExternalEvent[]
  /** Whether the result of these events depends on a race. It is a function because that is costly to find out. */
  readonly isRacy: () => boolean
}

/**
 * The events of a trace in their order, with the fewest pauses among them that make the model show the violation to a
 * client. Undefined if the search finds none.
 */
export function searchPauses(
  releaseModel: ReleaseModel,
  events: readonly ExternalEvent[],
): readonly ExternalEvent[] | undefined {
  const seen = new Map<string, number>()
  let tried = 0
  let drafts: PartialPlan[] = [
    { dryRun: startDryRun(releaseModel), events: [], placed: 0, kills: [], isRacy: () => false },
  ]
  for (let pauses = 0; pauses <= pausesMax; pauses += 1) {
    const open: PartialPlan[] = []
    // The loop also visits the drafts that it adds.
    for (const draft of drafts) {
      tried += 1
      if (tried > eventsMax) return undefined
      const [key, ...withFewerPauses] = keysOf(draft)
      if (seen.has(key) || withFewerPauses.some((other) => (seen.get(other) ?? pauses) < pauses)) continue
      seen.set(key, pauses)
      if (showsViolation(releaseModel, draft, events) && !draft.isRacy()) return draft.events
      if (draft.dryRun.symptom !== undefined) continue
      open.push(draft)
      drafts.push(...continuePlan(releaseModel, draft, events[draft.placed]))
    }
    drafts = open.toReversed().flatMap((draft) => addPause(releaseModel, draft, events[draft.placed]))
  }
  return undefined
}

/**
 * The key of a draft, and its keys without each pause. If a draft with fewer pauses has had one of the latter keys,
 * that pause has had no effect so far. The search then drops the draft, because the pause can as well begin later.
 */
function keysOf({ dryRun, events, placed, kills }: PartialPlan): readonly [string, ...string[]] {
  const { paused, held } = pausesIn(dryRun)
  const state = toCanonicalJson([placed, kills, dryRun.driverState.state])
  const without = (broker?: BrokerId): string =>
    `${paused.filter((one) => one !== broker)} ${held.filter((one) => one !== broker)} ${state}`
  // A pause that has only just begun cannot have had an effect yet, so such a draft gets no keys without a pause.
  return [without(), ...(events.at(-1)?.action === "Pause" ? [] : held.map(without))]
}

function showsViolation(releaseModel: ReleaseModel, draft: PartialPlan, events: readonly ExternalEvent[]): boolean {
  const { dryRun, placed } = draft
  if (dryRun.symptom !== undefined) return true
  const isOver = placed === events.length && pausesIn(dryRun).held.length === 0
  return isOver && finishDryRun(releaseModel, dryRun).symptom !== undefined
}

/** The drafts that continue with the next event of the trace, or with the end of a pause. */
function continuePlan(
  releaseModel: ReleaseModel,
  draft: PartialPlan,
  next: ExternalEvent | undefined,
): readonly PartialPlan[] {
  const older = pausesIn(draft.dryRun).paused.filter((broker) => !justPaused(draft).includes(broker))
  const ends = older.flatMap((broker) => {
    const kill = draft.kills.find((one) => brokerOf(one) === broker)
    return extendPlan(
      releaseModel,
      { ...draft, kills: draft.kills.filter((one) => one !== kill) },
      kill ?? resume(broker),
    )
  })
  return next === undefined
    ? ends
    : [...ends, ...extendPlan(releaseModel, { ...draft, placed: draft.placed + 1 }, next)]
}

/** The drafts that continue with one more pause. */
function addPause(
  releaseModel: ReleaseModel,
  draft: PartialPlan,
  next: ExternalEvent | undefined,
): readonly PartialPlan[] {
  const begin = (from: PartialPlan, broker: BrokerId): readonly PartialPlan[] =>
    extendPlan(releaseModel, from, pause(broker))
  // The order of pauses that begin together does not matter.
  const brokers = brokerIdsOf(releaseModel.cluster).filter((broker) => broker > Math.max(...justPaused(draft)))
  const plain = brokers.flatMap((broker) => begin(draft, broker))
  if (next === undefined || !isKill(next)) return plain
  return [...plain, ...begin({ ...draft, placed: draft.placed + 1, kills: [...draft.kills, next] }, brokerOf(next))]
}

/** As in a plan without pauses, an event of the trace may be skipped if it is impossible in a settled cluster. */
const mayBeLeftOut = ({ dryRun }: PartialPlan, { step }: ExternalEvent): boolean =>
  step !== null && pausesIn(dryRun).held.length === 0

/** The brokers whose pauses a draft has just begun. */
const justPaused = ({ events }: PartialPlan): readonly BrokerId[] =>
  events.slice(events.findLastIndex(({ action }) => action !== "Pause") + 1).map(brokerOf)

function extendPlan(releaseModel: ReleaseModel, draft: PartialPlan, event: ExternalEvent): readonly PartialPlan[] {
  const dryRun = runEvent(releaseModel, draft.dryRun, event)
  if (dryRun.leftOut.includes(event) && !mayBeLeftOut(draft, event)) return []
  const isRacy = (): boolean => draft.isRacy() || hasRace(releaseModel, draft.dryRun, event)
  return [{ ...draft, dryRun, events: [...draft.events, event], isRacy }]
}

/** A broker that resumes has much to do at once. A plan must not depend on the order in which it does that. */
function hasRace(releaseModel: ReleaseModel, before: DryRun, event: ExternalEvent): boolean {
  if (event.action !== "Resume" || !pausesIn(before).held.includes(brokerOf(event))) return false
  const fair = simulateWithPauses(releaseModel, before, event, [])
  return listDelays(fair?.driverState.trail ?? null).some(
    (late) =>
      !sameData(
        simulateWithPauses(releaseModel, before, event, [], late)?.plannedMoves.at(-1),
        fair?.plannedMoves.at(-1),
      ),
  )
}
