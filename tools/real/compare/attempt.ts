// Replays one recorded round in the model of one topic under a given schedule, and compares the result with Kafka's.

import type { DriverState, StepHistory } from "../../../src/driver/driver.ts"
import { ofTopic } from "../../../src/driver/instance/changes.ts"
import { modelTopic, type TopicModel } from "../../../src/driver/instance/instance.ts"
import { sendRequest } from "../../../src/driver/instance/requests.ts"
import type { RecordedRoundContext } from "../../../src/driver/instance/round-contexts.ts"
import { type SettleSchedule, settleWithSchedule } from "../../../src/driver/instance/schedules.ts"
import { applyServerEvent, withCheckpoints } from "../../../src/driver/instance/servers.ts"
import { controllerIn, findLockedOut, viewPartitions } from "../../../src/driver/instance/view.ts"
import type { BrokerId } from "../../../src/model/broker/index.ts"
import { findMismatch, type ObservationMismatch, observeTopic, type TopicObservation } from "./difference.ts"

/** The model of one topic between two rounds. */
export interface TopicTracker {
  readonly topic: string
  readonly instance: TopicModel
  readonly driverState: DriverState
  /** For each partition: how far Kafka's leader epoch was ahead of the model's after the previous round. */
  readonly leads: readonly number[]
}

/** The settled model after a round, under one schedule. */
export interface ScheduleAttempt {
  readonly driverState: DriverState
  /** The steps that led to rest, before the recorder killed a broker that was locked out. */
  readonly trail: StepHistory | null
  readonly model: TopicObservation
  /** The brokers that could not join the cluster in the model. */
  readonly locksOut: readonly BrokerId[]
  readonly mismatch: ObservationMismatch | undefined
}

/**
 * Applies the event of a round to the model. The returned function settles the model under a schedule, and compares it
 * with the recording. It can be called for several schedules.
 */
export function prepareAttempts(
  tracker: TopicTracker,
  context: RecordedRoundContext,
): (schedule: SettleSchedule) => ScheduleAttempt {
  const { topic, instance, leads } = tracker
  const { round, before, paused } = context
  const real = observeTopic(round, topic)
  const request = ofTopic(round.requests, topic)
  // The request gets the topic as real Kafka showed it, for example to find the leader to which the real client wrote.
  const shown = { before: ofTopic(before, topic), after: real.partitions }
  const sent = request && sendRequest(instance, tracker.driverState, request, shown)
  // The trail starts afresh, so that it has only the steps of this round.
  const asked = { ...tracker.driverState, state: sent?.state ?? tracker.driverState.state, trail: null }
  const begun = round.server ? applyServerEvent(instance, asked, round.server, context) : asked
  // `begun` is undefined if the server event cannot happen in the model. Then, or if the round has changed nothing,
  // there is nothing to settle.
  const isIdle = begun === undefined || begun.state === tracker.driverState.state
  return (schedule) => {
    const rest = isIdle ? asked : settleWithSchedule(instance, begun, schedule)
    const locksOut = context.hasQuorum ? findLockedOut(instance, rest.state, paused.broker, context.cut) : []
    // A real broker rewrites its checkpoint file for the replicas of other topics too, and so forgets the high
    // watermarks of unused logs. `withCheckpoints` does that in this model, which has only one topic.
    const driverState = withCheckpoints(instance, withoutLockedOut(instance, rest, context), context)
    // Another topic can be the cause of a real lock-out. `compareRecording` checks that some topic is.
    const lockedOut = [...real.lockedOut, ...locksOut.filter((broker) => !real.lockedOut.includes(broker))]
    const model = { ...observeModel(instance, driverState, context), lockedOut, answer: sent?.responseAt(rest.state) }
    return {
      driverState,
      trail: rest.trail,
      model,
      locksOut,
      mismatch: begun ? findMismatch(real, model, leads) : cannotFollow,
    }
  }
}

const cannotFollow: ObservationMismatch = { kind: "state", fields: ["event"] }

/** The recorder kills a broker that is locked out. */
function withoutLockedOut(instance: TopicModel, driverState: DriverState, context: RecordedRoundContext): DriverState {
  let now = driverState
  for (const id of context.round.lockedOut ?? []) {
    const killed = applyServerEvent(instance, now, { is: "kill", role: "broker", id }, context)
    if (killed) now = settleWithSchedule(instance, killed, { winner: context.winner })
  }
  return now
}

/** What the model shows of the topic. It is empty if no server could describe the real cluster in this round. */
function observeModel(
  instance: TopicModel,
  { state }: DriverState,
  { round, paused }: RecordedRoundContext,
): Omit<TopicObservation, "lockedOut"> {
  if (round.topics === undefined) return {}
  return {
    partitions: viewPartitions(instance, state, modelTopic, paused.broker),
    controller: controllerIn(instance, state),
  }
}
