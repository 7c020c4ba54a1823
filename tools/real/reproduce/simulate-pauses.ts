// Predicts in the model what real servers do while some brokers are paused with SIGSTOP.
//
// A paused broker takes no step. While a paused broker still has its session, it is "held": the pause is then assumed
// to be shorter than every timeout, so no timer fires. Events whose result would be a race on real servers are
// rejected.

import type { StepHistory } from "../../../src/driver/driver.ts"
import type { RecordedRound } from "../../../src/driver/instance/recording.ts"
import type { SettleSchedule } from "../../../src/driver/instance/schedules.ts"
import { controllerIn, errorName } from "../../../src/driver/instance/view.ts"
import type { Step } from "../../../src/engine/index.ts"
import { type BrokerId, brokerProcess, type DataPlane } from "../../../src/model/broker/index.ts"
import { isUp } from "../../../src/model/broker/liveness.ts"
import type { ExternalEvent } from "./events.ts"
import { observeCluster } from "./expectation.ts"
import { networkAction } from "./partitions.ts"
import { brokerOf, isKill, timerOf } from "./pause-events.ts"
import { type PlannedMove, type ReproductionRound, stillOpen } from "./plan.ts"
import type { ReleaseModel } from "./release-model.ts"
import { cutIn, expectedRounds, type PausedBrokers, type PlanProgress, simulateEvent } from "./simulate.ts"

export const pausesIn = ({ pauses }: PlanProgress): PausedBrokers => pauses ?? { paused: [], held: [] }

/**
 * Applies an event while brokers may be paused, and lets all other processes settle. Returns undefined if a real
 * cluster cannot do that. `real` are the rounds that a real cluster has run so far. The steps in `late` wait until
 * nothing else can happen.
 */
export function simulateWithPauses(
  releaseModel: ReleaseModel,
  before: PlanProgress,
  event: ExternalEvent,
  real: readonly RecordedRound[],
  late?: SettleSchedule["late"],
): PlanProgress | undefined {
  if (!isPossible(releaseModel, before, event)) return undefined
  const pauses = pausesAfter(pausesIn(before), event)
  const waits = waitsFor(pauses.paused, pauses.held)
  const never: SettleSchedule["never"] = (step) =>
    waits(step) || (event.action === "Resume" && readsSingleBatch(step, brokerOf(event)))
  const after = simulateEvent(releaseModel, before, event, real, { never, ...(late && { late }) })
  if (after === undefined || (before.pauses === undefined && pauses.paused.length === 0)) return after
  if (pauses.held.length > 0 && !isKill(event) && !hasRespondingBroker(after.driverState.state, pauses))
    return undefined
  const added = after.plannedMoves.slice(before.plannedMoves.length)
  const plannedMoves = added.map((plannedMove) =>
    addTiming(releaseModel, before, { ...after, pauses }, event, plannedMove),
  )
  return { ...after, pauses, plannedMoves: [...before.plannedMoves, ...plannedMoves] }
}

function isPossible(releaseModel: ReleaseModel, before: PlanProgress, event: ExternalEvent): boolean {
  const { state, hasQuorum } = before.driverState
  const { paused, held } = pausesIn(before)
  const broker = brokerOf(event)
  const timer = timerOf(event)
  // A network partition and a pause never overlap.
  if (event.action === networkAction) return paused.length === 0
  if (cutIn(before) !== undefined && (event.action === "Pause" || timer !== undefined)) return false
  if (event.action === "Pause")
    return (
      hasQuorum && staysUp(state, broker) && !paused.includes(broker) && controllerIn(releaseModel, state) !== broker
    )
  if (event.action === "Resume") return paused.includes(broker)
  // The timers of all held brokers run at once, so a timer can fire for a broker only if no other is held. If none is
  // held, only a session can expire, and that begins a new pause.
  if (timer !== undefined)
    return held.length === 0 ? timer.of === "session" && !paused.includes(broker) : `${held}` === `${broker}`
  if (event.action === "ShutDownBroker" && paused.includes(broker)) return false
  if (event.action === "Produce") return !paused.some((one) => leadsTarget(releaseModel, state, event, one))
  // Sessions start again with a new leader of the quorum.
  return held.length === 0 || !/(Controller|Server)$/.test(event.action)
}

/** Whether a broker runs, and has not begun to stop. */
const staysUp = (state: DataPlane, broker: BrokerId): boolean =>
  isUp(state, broker) && state.brokers[broker]?.shutdown === null

/** When a paused leader resumes, a write that waits in its socket races with the metadata. */
function leadsTarget(
  releaseModel: ReleaseModel,
  state: DataPlane,
  { choice }: ExternalEvent,
  broker: BrokerId,
): boolean {
  const { partition } = choice as { readonly partition: string }
  return releaseModel.metadata(state).partitions.some((one) => one.partition === partition && one.leader === broker)
}

function pausesAfter({ paused, held }: PausedBrokers, event: ExternalEvent): PausedBrokers {
  const broker = brokerOf(event)
  const without = (brokers: readonly BrokerId[]): readonly BrokerId[] => brokers.filter((one) => one !== broker)
  const including = (brokers: readonly BrokerId[]): readonly BrokerId[] =>
    [...without(brokers), broker].toSorted((a, b) => a - b)
  if (event.action === "Pause") return { paused: including(paused), held: including(held) }
  if (event.action === "ExpireSession") return { paused: including(paused), held: without(held) }
  return event.action === "Resume" || isKill(event)
    ? { paused: without(paused), held: without(held) }
    : { paused, held }
}

const brokersIn = ({ brokers }: DataPlane): readonly BrokerId[] => Object.keys(brokers).map(Number)

/** A client needs one broker that responds, to see when the next event can follow. Only a kill is over at once. */
const hasRespondingBroker = (state: DataPlane, { paused }: PausedBrokers): boolean =>
  brokersIn(state).some((broker) => isUp(state, broker) && !paused.includes(broker))

const hasTimerFired = (trail: StepHistory | null, since: StepHistory | null): boolean =>
  trail !== null && trail !== since && (trail.steps.some(isTimer) || hasTimerFired(trail.before, since))

/**
 * Adds the pause and the timer to a planned move, and drops the logs that a client cannot read from its expected state.
 */
function addTiming(
  releaseModel: ReleaseModel,
  before: PlanProgress,
  after: PlanProgress,
  event: ExternalEvent,
  plannedMove: PlannedMove,
): PlannedMove {
  const { state, trail } = after.driverState
  const { paused, held } = pausesIn(after)
  const wasHeld = pausesIn(before).held.length > 0
  // A resume counts as part of the pause, unless the model needed a timer to settle after it. The runner then waits
  // only for the expected state.
  const endsAtOnce = wasHeld && event.action === "Resume" && !hasTimerFired(trail, before.driverState.trail)
  const isInPause = held.length > 0 || endsAtOnce
  const timer = wasHeld ? timerOf(event) : undefined
  // The broker is already paused, so the move is empty, and only waits for the timer.
  const move = timer === undefined ? plannedMove.move : { requests: {} }
  const how = { step: plannedMove.step, move, ...(isInPause && { isInPause }), ...(timer && { timer }) }
  if (plannedMove.expected === undefined) return how
  const stopping = brokersIn(state).filter((broker) => isUp(state, broker) && !staysUp(state, broker))
  const { topics, answers } = plannedMove.expected
  const isSeen = isInPause ? hasRespondingBroker(state, pausesIn(after)) : topics !== undefined
  const expected = {
    ...move,
    ...(answers && { answers }),
    ...(isSeen && observeCluster(releaseModel, state, [...paused, ...stopping], cutIn(after))),
    ...findLateResponses(expectedRounds(before.plannedMoves), state),
  }
  return { ...how, expected: isInPause ? withOpenWrite(expected) : expected }
}

/** The records that some rounds have written, and that had no response by the end of the last round. */
function findOpenRecords(rounds: readonly ReproductionRound[]): readonly number[] {
  const opened = rounds.flatMap(({ requests = {}, answers = {} }) =>
    Object.entries(requests).flatMap(([topic, request]) =>
      request.is === "write" && answers[topic] === stillOpen ? [request.record] : [],
    ),
  )
  return opened.filter((record) => rounds.every(({ late }) => late?.[record] === undefined))
}

/** The responses that the model has by now for the writes that were open after some rounds. */
function findLateResponses(rounds: readonly ReproductionRound[], state: DataPlane): Pick<ReproductionRound, "late"> {
  const open = findOpenRecords(rounds)
  const answers = Object.values(state.clientChannels)
    .flat()
    .flatMap((message) =>
      message.kind === "ProduceResponse" && open.includes(message.value)
        ? [[message.value, errorName(message.error ?? "NONE")] as const]
        : [],
    )
  return answers.length === 0 ? {} : { late: Object.fromEntries(answers) }
}

/** In a settled cluster, a write without a response has timed out. During a pause, it is still waiting. */
function withOpenWrite(round: ReproductionRound): ReproductionRound {
  const [topic = "", request] = Object.entries(round.requests ?? {})[0] ?? []
  const isOpen = request?.is === "write" && round.answers?.[topic] === "REQUEST_TIMED_OUT"
  return isOpen ? { ...round, answers: { [topic]: stillOpen } } : round
}

/** The fields of a choice that can name a broker. */
interface Parties {
  readonly broker?: BrokerId
  readonly controller?: BrokerId
  readonly client?: unknown
  readonly follower?: BrokerId
  readonly leader?: BrokerId
}

/**
 * Whether a step involves this broker. In a step that names no follower, `leader` is a ZooKeeper server, and not a
 * broker.
 */
function concerns({ choice }: Step, id: BrokerId): boolean {
  const { broker, controller, client, follower, leader } = choice as Parties
  return (
    [broker, controller, follower, follower === undefined ? undefined : leader].includes(id) ||
    client === brokerProcess(id)
  )
}

/** Real servers take these steps when a long timer fires. */
const isTimer = ({ action }: Step): boolean =>
  [
    "ExpireLostSession",
    "ShrinkIsr",
    "ShrinkIsrJointly",
    "ControlledShutdownTimesOut",
    "StopWithoutController",
  ].includes(action)

/**
 * The steps that wait while brokers are paused. A paused broker sends nothing, and its open requests have ended. While
 * one of them is `held`, which means that it still has its session, the pause is too short for any timer.
 */
const waitsFor =
  (paused: readonly BrokerId[], held: readonly BrokerId[]) =>
  (step: Step): boolean =>
    paused.some((broker) => concerns(step, broker)) || (held.length > 0 && isTimer(step))

/**
 * A broker that resumes fetches all metadata that it has missed, and applies it as one change. So the steps in which it
 * would read only the next batch are not taken.
 */
const readsSingleBatch = (step: Step, broker: BrokerId): boolean =>
  step.action === "ReadMetadata" && concerns(step, broker) && (step.choice as { readonly upTo: string }).upTo === "next"
