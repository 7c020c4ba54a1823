// Applies one event of a trace to the model, lets the cluster settle, and appends the matching moves to a plan, with
// the round that real servers should then show. It also plans the moves that create the trace's start state.

import { applyEvent, withQuorum } from "../../../src/driver/apply.ts"
import type { DriverState } from "../../../src/driver/driver.ts"
import { type ActiveCut, findActiveCut } from "../../../src/driver/instance/cuts.ts"
import { finalResponse } from "../../../src/driver/instance/kafka-model.ts"
import type { LockstepMove, RecordedRound, ServerEvent } from "../../../src/driver/instance/recording.ts"
import { sendRecord } from "../../../src/driver/instance/requests.ts"
import { listDelays, type SettleSchedule, settleWithSchedule } from "../../../src/driver/instance/schedules.ts"
import { withPartition } from "../../../src/driver/instance/servers.ts"
import { deepFreeze } from "../../../src/engine/data.ts"
import { applyEffect } from "../../../src/engine/index.ts"
import {
  type BrokerId,
  type DataPlane,
  indexOf,
  partitionName,
  type StoredMetadata,
  topicOf,
} from "../../../src/model/broker/index.ts"
import type { ExternalEvent } from "./events.ts"
import { findDeviations, observeCluster } from "./expectation.ts"
import { translateStep } from "./moves.ts"
import { networkAction } from "./partitions.ts"
import type { PlannedMove, ReproductionRound } from "./plan.ts"
import { hasOneController, type ReleaseModel } from "./release-model.ts"
import { canBeDescribed } from "./statuses.ts"

/** The settled state of the model, and the planned moves that lead there. */
export interface PlanProgress {
  readonly driverState: DriverState
  readonly plannedMoves: readonly PlannedMove[]
  /** Absent until the first pause. */
  readonly pauses?: PausedBrokers
}

/** The brokers that are paused. Those in `held` still have their sessions. */
export interface PausedBrokers {
  readonly paused: readonly BrokerId[]
  readonly held: readonly BrokerId[]
}

/** An event that has just happened. Its responses are known once the cluster is at rest. */
interface StartedEvent {
  readonly driverState: DriverState
  readonly responsesAt?: (atRest: DataPlane) => RecordedRound["answers"]
}

export const expectedRounds = (plannedMoves: readonly PlannedMove[]): readonly ReproductionRound[] =>
  plannedMoves.map(({ move, expected }) => expected ?? move)

export const cutIn = ({ plannedMoves }: PlanProgress): ActiveCut => findActiveCut(expectedRounds(plannedMoves))

const planMoves = (
  step: number | null,
  moves: readonly LockstepMove[],
  expected: Omit<RecordedRound, keyof LockstepMove>,
): readonly PlannedMove[] =>
  moves.map((move, index) => ({
    step,
    move,
    ...(index === moves.length - 1 && { expected: { ...move, ...expected } }),
  }))

const isUnclean = ({ config }: ReleaseModel): boolean => config.kafka.uncleanElection === "on"

/** The start state of the model at rest. */
export function planSetup(releaseModel: ReleaseModel): PlanProgress {
  const driverState = settleWithSchedule(releaseModel, releaseModel.atRest, { winner: undefined })
  const { state } = driverState
  // Brokers that the trace adds later. The real cluster starts all brokers, so the setup stops these again.
  const spares = Object.keys(state.brokers)
    .map(Number)
    .filter((id) => state.brokers[id]?.status === "absent")
  const moves = buildSetupMoves(releaseModel.metadata(state), spares, isUnclean(releaseModel))
  const answers = Object.fromEntries(Object.keys(moves.at(-1)?.requests ?? {}).map((topic) => [topic, "NONE"]))
  return { driverState, plannedMoves: planMoves(null, moves, { ...observeCluster(releaseModel, state), answers }) }
}

/**
 * Applies an event in the model, and lets the cluster settle. Undefined if the event is not possible. If `real` has the
 * round of this event already, the model looks for an order of messages that leads to the same result.
 */
export function simulateEvent(
  releaseModel: ReleaseModel,
  before: PlanProgress,
  event: ExternalEvent,
  real: readonly RecordedRound[],
  waiting: Omit<SettleSchedule, "winner"> = {},
): PlanProgress | undefined {
  const begun =
    event.action === "Produce"
      ? startWrite(releaseModel, before, event)
      : startEvent(releaseModel, before.driverState, event)
  if (begun === undefined) return undefined
  const rest = (schedule: SettleSchedule): PlanProgress =>
    appendMoves(
      releaseModel,
      before,
      event,
      begun,
      settleWithSchedule(releaseModel, begun.driverState, { ...waiting, ...schedule }),
    )
  // The default order of steps comes first. With ZooKeeper, `winner` lets the broker that became the real controller
  // win that race in the model too. If the real round differs, each set of steps is tried with a delay.
  const fair = rest({ winner: real[before.plannedMoves.length]?.controller })
  const round = real[fair.plannedMoves.length - 1]
  const agrees = ({ plannedMoves }: PlanProgress): boolean =>
    findDeviations(round as RecordedRound, expectedRounds(plannedMoves).at(-1) as RecordedRound).length === 0
  if (round === undefined || agrees(fair)) return fair
  for (const late of listDelays(fair.driverState.trail)) {
    const other = rest({ winner: round.controller, late })
    if (agrees(other)) return other
  }
  return fair
}

function appendMoves(
  releaseModel: ReleaseModel,
  before: PlanProgress,
  event: ExternalEvent,
  begun: StartedEvent,
  driverState: DriverState,
): PlanProgress {
  const from = before.driverState.state
  const { state } = driverState
  const moves = translateStep(event, {
    before: releaseModel.metadata(from),
    after: releaseModel.metadata(state),
    record: from.counters.records + 1,
    uncleanElection: isUnclean(releaseModel),
  })
  const answers = begun.responsesAt?.(state) ?? computeAdminResponses(releaseModel, from, moves.at(-1), state)
  const isSeen = canBeDescribed(releaseModel.cluster, [...expectedRounds(before.plannedMoves), ...moves])
  const cut = findActiveCut([...expectedRounds(before.plannedMoves), ...moves])
  const expected = { ...(isSeen && observeCluster(releaseModel, state, [], cut)), ...(answers && { answers }) }
  return { driverState, plannedMoves: [...before.plannedMoves, ...planMoves(event.step, moves, expected)] }
}

/** A request that the model rejects, so that only its response is new. */
export function withRefusal(
  releaseModel: ReleaseModel,
  { driverState, plannedMoves }: PlanProgress,
  move: LockstepMove,
): PlanProgress {
  const { state } = driverState
  const answers = computeAdminResponses(releaseModel, state, move, state)
  return {
    driverState,
    plannedMoves: [
      ...plannedMoves,
      ...planMoves(null, [move], { ...observeCluster(releaseModel, state), ...(answers && { answers }) }),
    ],
  }
}

function computeAdminResponses(
  releaseModel: ReleaseModel,
  from: DataPlane,
  move: LockstepMove | undefined,
  atRest: DataPlane,
): RecordedRound["answers"] {
  const [topic, request] = Object.entries(move?.requests ?? {})[0] ?? []
  if (topic === undefined || request === undefined || request.is === "write") return undefined
  return { [topic]: finalResponse(releaseModel.administer(from, topic, request), atRest) }
}

/** The real client sends the record to the leader that it saw last. */
function startWrite(
  releaseModel: ReleaseModel,
  { driverState, plannedMoves }: PlanProgress,
  event: ExternalEvent,
): StartedEvent | undefined {
  const metadata = releaseModel.metadata(driverState.state)
  const record = driverState.state.counters.records + 1
  const [move] = translateStep(event, {
    before: metadata,
    after: metadata,
    record,
    uncleanElection: isUnclean(releaseModel),
  })
  const [topic, write] = Object.entries(move?.requests ?? {})[0] ?? []
  if (topic === undefined || write?.is !== "write") return undefined
  const { partition = 0 } = write
  const view = expectedRounds(plannedMoves).findLast(({ topics }) => topics !== undefined)?.topics?.[topic]?.[partition]
  if (view === undefined) return undefined
  const numbered = applyEffect(driverState.state, ({ counters }) => {
    counters.records = record
  })
  const { state, responseAt } = sendRecord(numbered, partitionName(topic, partition), write.to ?? view.leader, write)
  return { driverState: { ...driverState, state }, responsesAt: (atRest) => ({ [topic]: responseAt(atRest) }) }
}

function startEvent(
  releaseModel: ReleaseModel,
  before: DriverState,
  { action, choice }: ExternalEvent,
): StartedEvent | undefined {
  if (action === "Pause" || action === "Resume") return { driverState: before }
  if (action === networkAction) {
    // All links are restored first. `withPartition` then cuts those of the network partition, if the event begins one.
    const healed = { ...before, state: deepFreeze({ ...before.state, links: releaseModel.atRest.state.links }) }
    return { driverState: withPartition(healed, findActiveCut([{ server: choice as ServerEvent }])) }
  }
  if (hasOneController(releaseModel.config) && action.endsWith("Controller")) {
    // The model has no crash of this one controller. So `withQuorum` cuts it off from all brokers (`lost`), and for a
    // restart changes the controller (`failover`) and heals those links (`back`).
    const changes = action === "CrashController" ? (["lost"] as const) : (["failover", "back"] as const)
    return { driverState: changes.reduce((now, change) => withQuorum(releaseModel, now, change), before) }
  }
  const { broker: _, ...others } = choice as Readonly<Record<string, unknown>>
  const isRequest = "topic" in others || "partition" in others
  if (isRequest && !before.hasQuorum) return undefined
  // With ZooKeeper, a request names the broker that was the controller in the trace. Another broker may have that role
  // here, so the name is dropped. `applyEvent` takes the first possible step whose choice has the remaining values.
  const wanted = isRequest && releaseModel.hasZooKeeper ? others : (choice as Readonly<Record<string, unknown>>)
  const driverState = applyEvent(releaseModel, before, action, wanted)
  return driverState && { driverState }
}

/**
 * The moves that bring a new cluster into the start state of the model. Kafka gives a new partition to its first
 * replica. So each topic is created with its leaders first, and the replicas are then put into their order, which
 * changes no leader.
 */
function buildSetupMoves(
  { topics, partitions }: StoredMetadata,
  spares: readonly number[],
  uncleanElection: boolean,
): readonly LockstepMove[] {
  const stops = spares.map((id): LockstepMove => ({ server: { is: "stop", role: "broker", id } }))
  const creations = Object.entries(topics).map(([topic, { minInsyncReplicas }]): LockstepMove => {
    const assignment = partitions
      .filter(({ partition }) => topicOf(partition) === topic)
      .toSorted((a, b) => indexOf(a.partition) - indexOf(b.partition))
      .map(({ leader, replicas }) => replicas.toSorted((a, b) => Number(b === leader) - Number(a === leader)))
    return { requests: { [topic]: { is: "create", assignment, minInsyncReplicas, uncleanElection } } }
  })
  const reorderings = partitions
    .filter(({ leader, replicas }) => leader !== null && leader !== replicas[0])
    .map(
      ({ partition, replicas }): LockstepMove => ({
        requests: { [topicOf(partition)]: { is: "reassign", partition: indexOf(partition), replicas } },
      }),
    )
  return [...stops, ...creations, ...reorderings]
}
