import { crash } from "../../../driver/apply.ts"
import type { DriverState } from "../../../driver/driver.ts"
import { heal } from "../../../engine/healing.ts"
import type { Property, Where } from "../../../engine/index.ts"
import { listEnabledSteps } from "../../../engine/walk.ts"
import { checkPropertyAt } from "../../../formats/trace/judge.ts"
import type { DataPlane } from "../../../model/broker/index.ts"
import { enactWithPauses, pausesIn } from "../pauses/enact.ts"
import { resume } from "../pauses/events.ts"
import type { Round } from "../recording/tape.ts"
import { enact, expectedRounds, opening, type Progress, withRefusal } from "./enact.ts"
import type { OutsideEvent } from "./events.ts"
import type { Symptom } from "./plan.ts"
import type { Setting } from "./setting.ts"
import { symptoms } from "./symptoms.ts"

/** A dry run of some events in the model, which settles after each one. */
export interface Rehearsal extends Progress {
  /** The events that were not possible at rest. */
  readonly leftOut: readonly OutsideEvent[]
  /** The property that was violated at rest, if any. */
  readonly broken?: string
  /** Set once a client can see that. No event follows then. */
  readonly symptom?: Symptom
}

const healingStepsMax = 5_000

/** Runs events until a client can see the violation. `real` are the rounds that a real cluster has played so far. */
export const rehearse = (setting: Setting, events: readonly OutsideEvent[], real: readonly Round[] = []): Rehearsal =>
  concluded(setting, afterEvents(setting, beforeEvents(setting), events, real), real)

export const beforeEvents = (setting: Setting): Rehearsal => ({ ...opening(setting), leftOut: [] })

/** After the last event, all pauses end. The servers start again, unless the property is about lasting faults. */
export function concluded(setting: Setting, before: Rehearsal, real: readonly Round[] = []): Rehearsal {
  const faultsStay = setting.properties.some((one) => one.kind === "afterHealing" && one.faultsStay === true)
  const resumed = afterEvents(setting, before, pausesIn(before).paused.map(resume), real)
  const rehearsal = faultsStay ? resumed : afterEvents(setting, resumed, restarts(setting, resumed.situation), real)
  const { state } = rehearsal.situation
  return judged(setting, rehearsal, (property) => brokenForGood(setting, property, state), real)
}

export const afterEvents = (
  setting: Setting,
  from: Rehearsal,
  events: readonly OutsideEvent[],
  real: readonly Round[],
): Rehearsal => events.reduce((before, event) => afterEvent(setting, before, event, real), from)

export function afterEvent(
  setting: Setting,
  before: Rehearsal,
  event: OutsideEvent,
  real: readonly Round[] = [],
): Rehearsal {
  if (before.symptom !== undefined) return before
  const after = enactWithPauses(setting, before, event, real)
  if (after === undefined) return { ...before, leftOut: [...before.leftOut, event] }
  const { state } = after.situation
  // The real cluster kills a broker that cannot register, so that is the last moment at which a client sees it.
  const lockedOut = after.cues.at(-1)?.expected?.lockedOut ?? []
  const whereOf = (property: Property<DataPlane>): Where | null =>
    checkPropertyAt(property as Property<object>, state, before.situation.state, event) ??
    (lockedOut.length > 0 ? brokenForGood(setting, property, state) : null)
  const now = judged(setting, { ...before, ...after }, whereOf, real)
  return { ...now, situation: crash(setting, now.situation, lockedOut) }
}

/** The starts of all servers that are down, those of the quorum first. */
function restarts({ model }: Setting, { state, hasQuorum }: DriverState): readonly OutsideEvent[] {
  const healing = model.actions.filter(({ kind }) => kind === "healing")
  return [
    ...(hasQuorum ? [] : [{ action: "RestartController", choice: { voter: 1 } }]),
    ...listEnabledSteps(healing, state),
  ]
    .filter(({ action }) => /^Restart(Broker|Server|Controller)$/.test(action))
    .toSorted((a, b) => Number(a.action === "RestartBroker") - Number(b.action === "RestartBroker"))
    .map(({ action, choice }) => ({ action, choice, step: null }))
}

/** The model's own healing also lets timers fire that a run on real servers does not wait for. */
function brokenForGood({ model }: Setting, property: Property<DataPlane>, state: DataPlane): Where | null {
  if (property.kind !== "afterHealing") return null
  const where = property.broken(state)
  return where !== null && property.broken(heal(model, state, healingStepsMax, property).state) !== null ? where : null
}

/** Notes a violated property, and its symptom. */
function judged(
  setting: Setting,
  rehearsal: Rehearsal,
  whereOf: (property: Property<DataPlane>) => Where | null,
  real: readonly Round[],
): Rehearsal {
  let now = rehearsal
  for (const property of setting.properties) {
    const where = now.symptom === undefined ? whereOf(property) : null
    if (where === null) continue
    const broken = property.name
    const shown = probed(setting, now, broken, where, real) ?? now
    const symptom = symptoms.get(broken)?.(where)
    now = symptom?.(expectedRounds(shown.cues)) ? { ...now, ...shown, broken, symptom } : { ...now, broken }
  }
  return now
}

/** A client sees some violations only when a request of its own is rejected. */
function probed(
  setting: Setting,
  now: Progress,
  property: string,
  { partition, topic }: Where,
  real: readonly Round[],
): Progress | undefined {
  if (property === "writes-go-on")
    return enact(setting, now, { action: "Produce", choice: { partition, acks: "all" }, step: null }, real)
  if (property !== "deletions-complete") return undefined
  return withRefusal(setting, now, {
    requests: { [String(topic)]: { is: "create", assignment: [[1]], minInsyncReplicas: 1, uncleanElection: false } },
  })
}
