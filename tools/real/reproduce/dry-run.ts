// Runs the events of a trace in the model, as real servers would run them, before any server is started. The run
// collects the planned moves with their expected states, and stops as soon as a client could see the violation.

import { crash } from "../../../src/driver/apply.ts"
import type { DriverState } from "../../../src/driver/driver.ts"
import type { RecordedRound } from "../../../src/driver/instance/recording.ts"
import { heal } from "../../../src/engine/healing.ts"
import type { Property, Where } from "../../../src/engine/index.ts"
import { listEnabledSteps } from "../../../src/engine/walk.ts"
import { checkPropertyAt } from "../../../src/formats/trace/judge.ts"
import type { DataPlane } from "../../../src/model/broker/index.ts"
import type { ExternalEvent } from "./events.ts"
import { healCut } from "./partitions.ts"
import { resume } from "./pause-events.ts"
import type { SymptomDetector } from "./plan.ts"
import type { ReleaseModel } from "./release-model.ts"
import { cutIn, expectedRounds, type PlanProgress, planSetup, simulateEvent, withRefusal } from "./simulate.ts"
import { pausesIn, simulateWithPauses } from "./simulate-pauses.ts"
import { symptoms } from "./symptoms.ts"

/** A dry run of some events in the model, which settles after each one. */
export interface DryRun extends PlanProgress {
  /** The events that were skipped, because they were impossible in the settled cluster. */
  readonly leftOut: readonly ExternalEvent[]
  /** The property that a settled state has violated, if any. */
  readonly broken?: string
  /** Set once a client can see the violation. No further event runs then. */
  readonly symptom?: SymptomDetector
}

const healingStepsMax = 5_000

/** Runs events until a client can see the violation. `real` are the rounds that a real cluster has played so far. */
export const runInModel = (
  releaseModel: ReleaseModel,
  events: readonly ExternalEvent[],
  real: readonly RecordedRound[] = [],
): DryRun => finishDryRun(releaseModel, runEvents(releaseModel, startDryRun(releaseModel), events, real), real)

export const startDryRun = (releaseModel: ReleaseModel): DryRun => ({ ...planSetup(releaseModel), leftOut: [] })

/**
 * After the last event, all pauses end. The network heals and the servers start again, unless the property is about
 * lasting faults.
 */
export function finishDryRun(releaseModel: ReleaseModel, before: DryRun, real: readonly RecordedRound[] = []): DryRun {
  const faultsStay = releaseModel.properties.some((one) => one.kind === "afterHealing" && one.faultsStay === true)
  const resumed = runEvents(releaseModel, before, pausesIn(before).paused.map(resume), real)
  const cut = cutIn(resumed)
  const heals = cut === undefined ? [] : [healCut(cut)]
  if (cut !== undefined && !faultsStay && resumed.symptom !== undefined) {
    // A loss is more convincing if it outlasts the network partition.
    const healed = simulateWithPauses(releaseModel, resumed, healCut(cut), real)
    return healed && resumed.symptom(expectedRounds(healed.plannedMoves)) ? { ...resumed, ...healed } : resumed
  }
  const dryRun = faultsStay
    ? resumed
    : runEvents(releaseModel, resumed, [...heals, ...listRestarts(releaseModel, resumed.driverState)], real)
  const { state } = dryRun.driverState
  return checkProperties(releaseModel, dryRun, (property) => findLastingViolation(releaseModel, property, state), real)
}

export const runEvents = (
  releaseModel: ReleaseModel,
  from: DryRun,
  events: readonly ExternalEvent[],
  real: readonly RecordedRound[],
): DryRun => events.reduce((before, event) => runEvent(releaseModel, before, event, real), from)

export function runEvent(
  releaseModel: ReleaseModel,
  before: DryRun,
  event: ExternalEvent,
  real: readonly RecordedRound[] = [],
): DryRun {
  if (before.symptom !== undefined) return before
  const after = simulateWithPauses(releaseModel, before, event, real)
  if (after === undefined) return { ...before, leftOut: [...before.leftOut, event] }
  const { state } = after.driverState
  // The real cluster kills a broker that cannot register, so that is the last moment at which a client sees it.
  const lockedOut = after.plannedMoves.at(-1)?.expected?.lockedOut ?? []
  const whereOf = (property: Property<DataPlane>): Where | null =>
    checkPropertyAt(property as Property<object>, state, before.driverState.state, event) ??
    (lockedOut.length > 0 ? findLastingViolation(releaseModel, property, state) : null)
  const now = checkProperties(releaseModel, { ...before, ...after }, whereOf, real)
  return { ...now, driverState: crash(releaseModel, now.driverState, lockedOut) }
}

/**
 * The starts of all servers that are down, those of the quorum first. If one process stands for all KRaft controllers,
 * the model has no step that restarts it. `hasQuorum` is then false while it is down, and its restart is added here.
 */
function listRestarts({ model }: ReleaseModel, { state, hasQuorum }: DriverState): readonly ExternalEvent[] {
  const healing = model.actions.filter(({ kind }) => kind === "healing")
  return [
    ...(hasQuorum ? [] : [{ action: "RestartController", choice: { voter: 1 } }]),
    ...listEnabledSteps(healing, state),
  ]
    .filter(({ action }) => /^Restart(Broker|Server|Controller)$/.test(action))
    .toSorted((a, b) => Number(a.action === "RestartBroker") - Number(b.action === "RestartBroker"))
    .map(({ action, choice }) => ({ action, choice, step: null }))
}

/**
 * Where a liveness property is violated, both now and after the model has healed. Healing also fires timers that a real
 * run does not wait for, so it rules out a stall that would end later.
 */
function findLastingViolation({ model }: ReleaseModel, property: Property<DataPlane>, state: DataPlane): Where | null {
  if (property.kind !== "afterHealing") return null
  const where = property.broken(state)
  return where !== null && property.broken(heal(model, state, healingStepsMax, property).state) !== null ? where : null
}

/** Notes a violated property, and its symptom. */
function checkProperties(
  releaseModel: ReleaseModel,
  dryRun: DryRun,
  whereOf: (property: Property<DataPlane>) => Where | null,
  real: readonly RecordedRound[],
): DryRun {
  let now = dryRun
  for (const property of releaseModel.properties) {
    const where = now.symptom === undefined ? whereOf(property) : null
    if (where === null) continue
    const broken = property.name
    const shown = probe(releaseModel, now, broken, where, real) ?? now
    const symptom = symptoms.get(broken)?.(where)
    now = symptom?.(expectedRounds(shown.plannedMoves)) ? { ...now, ...shown, broken, symptom } : { ...now, broken }
  }
  return now
}

/** Adds the request that makes a violation visible, for those that a client sees only as a rejected request. */
function probe(
  releaseModel: ReleaseModel,
  now: PlanProgress,
  property: string,
  { partition, topic }: Where,
  real: readonly RecordedRound[],
): PlanProgress | undefined {
  if (property === "writes-go-on")
    return simulateEvent(releaseModel, now, { action: "Produce", choice: { partition, acks: "all" }, step: null }, real)
  if (property !== "deletions-complete") return undefined
  return withRefusal(releaseModel, now, {
    requests: {
      [String(topic)]: {
        is: "create",
        assignment: [releaseModel.brokers.slice(0, 1)],
        minInsyncReplicas: 1,
        uncleanElection: false,
      },
    },
  })
}
