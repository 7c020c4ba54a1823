import { sameData, toCanonicalJson } from "../../../engine/data.ts"
import type { BrokerId } from "../../../model/broker/index.ts"
import { upTo } from "../../../model/up-to.ts"
import { delaysIn } from "../instance/schedules.ts"
import type { OutsideEvent } from "../reproduce/events.ts"
import { afterEvent, beforeEvents, concluded, type Rehearsal } from "../reproduce/rehearse.ts"
import type { Setting } from "../reproduce/setting.ts"
import { enactWithPauses, pausesIn } from "./enact.ts"
import { brokerOf, isKill, pause, resume } from "./events.ts"

/** The search gives up after so many pauses in one plan, or so many events in all. That takes a few seconds. */
const pausesMax = 3
const eventsMax = 1500

/** The beginning of a plan. */
interface Draft {
  readonly rehearsal: Rehearsal
  readonly events: readonly OutsideEvent[]
  /** How many events of the trace it has placed. */
  readonly placed: number
  /** Kills that a pause stands for so far. The cluster notices a kill soon, and a pause only when it is meant to. */
  readonly kills: readonly OutsideEvent[]
  /** Whether the events hold a race. */
  readonly isRacy: () => boolean
}

/**
 * The events of a trace in their order, with the fewest pauses among them that make the model show the violation to a client.
 * Undefined if the search finds none.
 */
export function withPauses(setting: Setting, events: readonly OutsideEvent[]): readonly OutsideEvent[] | undefined {
  const seen = new Map<string, number>()
  let tried = 0
  let drafts: Draft[] = [{ rehearsal: beforeEvents(setting), events: [], placed: 0, kills: [], isRacy: () => false }]
  for (let pauses = 0; pauses <= pausesMax; pauses += 1) {
    const open: Draft[] = []
    // The loop also visits the drafts that it adds.
    for (const draft of drafts) {
      tried += 1
      if (tried > eventsMax) return undefined
      const [key, ...withFewerPauses] = keysOf(draft)
      if (seen.has(key) || withFewerPauses.some((other) => (seen.get(other) ?? pauses) < pauses)) continue
      seen.set(key, pauses)
      if (showsViolation(setting, draft, events) && !draft.isRacy()) return draft.events
      if (draft.rehearsal.symptom !== undefined) continue
      open.push(draft)
      drafts.push(...continued(setting, draft, events[draft.placed]))
    }
    drafts = open.toReversed().flatMap((draft) => paused(setting, draft, events[draft.placed]))
  }
  return undefined
}

/** The key of a draft, and its keys without each pause. A pause that has had no effect so far can as well begin later. */
function keysOf({ rehearsal, events, placed, kills }: Draft): readonly [string, ...string[]] {
  const { paused, held } = pausesIn(rehearsal)
  const state = toCanonicalJson([placed, kills, rehearsal.situation.state])
  const without = (broker?: BrokerId): string =>
    `${paused.filter((one) => one !== broker)} ${held.filter((one) => one !== broker)} ${state}`
  return [without(), ...(events.at(-1)?.action === "Pause" ? [] : held.map(without))]
}

function showsViolation(setting: Setting, draft: Draft, events: readonly OutsideEvent[]): boolean {
  const { rehearsal, placed } = draft
  if (rehearsal.symptom !== undefined) return true
  const isOver = placed === events.length && pausesIn(rehearsal).held.length === 0
  return isOver && concluded(setting, rehearsal).symptom !== undefined
}

/** The drafts that continue with the next event of the trace, or with the end of a pause. */
function continued(setting: Setting, draft: Draft, next: OutsideEvent | undefined): readonly Draft[] {
  const older = pausesIn(draft.rehearsal).paused.filter((broker) => !justPaused(draft).includes(broker))
  const ends = older.flatMap((broker) => {
    const kill = draft.kills.find((one) => brokerOf(one) === broker)
    return extended(setting, { ...draft, kills: draft.kills.filter((one) => one !== kill) }, kill ?? resume(broker))
  })
  return next === undefined ? ends : [...ends, ...extended(setting, { ...draft, placed: draft.placed + 1 }, next)]
}

/** The drafts that continue with one more pause. */
function paused(setting: Setting, draft: Draft, next: OutsideEvent | undefined): readonly Draft[] {
  const begin = (from: Draft, broker: BrokerId): readonly Draft[] => extended(setting, from, pause(broker))
  // The order of pauses that begin together does not matter.
  const brokers = upTo(setting.cluster.brokers).filter((broker) => broker > Math.max(...justPaused(draft)))
  const plain = brokers.flatMap((broker) => begin(draft, broker))
  if (next === undefined || !isKill(next)) return plain
  return [...plain, ...begin({ ...draft, placed: draft.placed + 1, kills: [...draft.kills, next] }, brokerOf(next))]
}

/** As in a plan without pauses, an event of the trace that is not possible at rest is left out. */
const mayBeLeftOut = ({ rehearsal }: Draft, { step }: OutsideEvent): boolean =>
  step !== null && pausesIn(rehearsal).held.length === 0

/** The brokers whose pauses a draft has just begun. */
const justPaused = ({ events }: Draft): readonly BrokerId[] =>
  events.slice(events.findLastIndex(({ action }) => action !== "Pause") + 1).map(brokerOf)

function extended(setting: Setting, draft: Draft, event: OutsideEvent): readonly Draft[] {
  const rehearsal = afterEvent(setting, draft.rehearsal, event)
  if (rehearsal.leftOut.includes(event) && !mayBeLeftOut(draft, event)) return []
  const isRacy = (): boolean => draft.isRacy() || hasRace(setting, draft.rehearsal, event)
  return [{ ...draft, rehearsal, events: [...draft.events, event], isRacy }]
}

/** A broker that resumes has much to do at once. A plan must not depend on the order in which it does that. */
function hasRace(setting: Setting, before: Rehearsal, event: OutsideEvent): boolean {
  if (event.action !== "Resume" || !pausesIn(before).held.includes(brokerOf(event))) return false
  const fair = enactWithPauses(setting, before, event, [])
  return delaysIn(fair?.situation.trail ?? null).some(
    (late) => !sameData(enactWithPauses(setting, before, event, [], late)?.cues.at(-1), fair?.cues.at(-1)),
  )
}
