import type { DriverState, StepHistory } from "../../../driver/driver.ts"
import type { BrokerId } from "../../../model/broker/index.ts"
import { ofTopic } from "../recording/changes.ts"
import { type Mismatch, mismatchOf, type Seen, seenIn } from "./difference.ts"
import { type Instance, modelTopic } from "./instance.ts"
import { sendRequest } from "./requests.ts"
import type { Scene } from "./scenes.ts"
import { atRest, type Schedule } from "./schedules.ts"
import { afterServerEvent, withCheckpoints } from "./servers.ts"
import { controllerIn, lockedOutIn, partitionViews } from "./view.ts"

/** The model of one topic between two rounds. */
export interface Follower {
  readonly topic: string
  readonly instance: Instance
  readonly situation: DriverState
  /** See `epochLeads`. */
  readonly leads: readonly number[]
}

/** The model at rest after a round, under one schedule. */
export interface Attempt {
  readonly situation: DriverState
  /** The steps that led to rest, before the recorder killed a broker that was locked out. */
  readonly trail: StepHistory | null
  readonly model: Seen
  /** The brokers that could not join the cluster in the model. */
  readonly locksOut: readonly BrokerId[]
  readonly mismatch: Mismatch | undefined
}

/** Starts a round in the model. The result lets it come to rest, and compares it with the recording. */
export function attemptsAt(follower: Follower, scene: Scene): (schedule: Schedule) => Attempt {
  const { topic, instance, leads } = follower
  const { round, before, paused } = scene
  const real = seenIn(round, topic)
  const request = ofTopic(round.requests, topic)
  const shown = { before: ofTopic(before, topic), after: real.partitions }
  const sent = request && sendRequest(instance, follower.situation, request, shown)
  const asked = { ...follower.situation, state: sent?.state ?? follower.situation.state, trail: null }
  const begun = round.server ? afterServerEvent(instance, asked, round.server, scene) : asked
  const isIdle = begun === undefined || begun.state === follower.situation.state
  return (schedule) => {
    const rest = isIdle ? asked : atRest(instance, begun, schedule)
    const locksOut = scene.hasQuorum ? lockedOutIn(instance, rest.state, paused.broker) : []
    const situation = withCheckpoints(instance, withoutLockedOut(instance, rest, scene), scene)
    // Another topic can be the cause of a real lock-out. `compareTape` checks that some topic is.
    const lockedOut = [...real.lockedOut, ...locksOut.filter((broker) => !real.lockedOut.includes(broker))]
    const model = { ...seenInModel(instance, situation, scene), lockedOut, answer: sent?.answerAt(rest.state) }
    return {
      situation,
      trail: rest.trail,
      model,
      locksOut,
      mismatch: begun ? mismatchOf(real, model, leads) : cannotFollow,
    }
  }
}

const cannotFollow: Mismatch = { kind: "state", fields: ["event"] }

/** The recorder kills a broker that is locked out. */
function withoutLockedOut(instance: Instance, situation: DriverState, scene: Scene): DriverState {
  let now = situation
  for (const id of scene.round.lockedOut ?? []) {
    const killed = afterServerEvent(instance, now, { is: "kill", role: "broker", id }, scene)
    if (killed) now = atRest(instance, killed, { winner: scene.winner })
  }
  return now
}

/** Nothing, if nobody could describe the real cluster. */
function seenInModel(instance: Instance, { state }: DriverState, { round, paused }: Scene): Omit<Seen, "lockedOut"> {
  if (round.topics === undefined) return {}
  return {
    partitions: partitionViews(instance, state, modelTopic, paused.broker),
    controller: controllerIn(instance, state),
  }
}
