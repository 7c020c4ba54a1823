import type { BrokerId } from "../../model/broker/index.ts"
import type { Situation } from "../../survive/runs/trial.ts"
import { ofTopic } from "../tape/changes.ts"
import { type Mismatch, mismatchOf, type Seen, seenIn } from "./difference.ts"
import { sendRequest } from "./requests.ts"
import type { Scene } from "./scenes.ts"
import { atRest, delaysIn, lockOuts, type Schedule } from "./schedules.ts"
import { afterServerEvent } from "./servers.ts"
import { modelTopic, type Twin } from "./twin.ts"
import { controllerIn, lockedOutIn, partitionViews } from "./view.ts"

/** The model of one topic between two rounds. */
export interface Follower {
  readonly topic: string
  readonly twin: Twin
  readonly situation: Situation
  /** See `epochLeads`. */
  readonly leads: readonly number[]
}

/** The model at rest under one schedule. */
interface Attempt {
  readonly situation: Situation
  readonly model: Seen
  readonly mismatch: Mismatch | undefined
}

/** What the model of a topic makes of a round. */
export interface Followed extends Attempt {
  /** The brokers that this model locks out by itself. */
  readonly locksOut: readonly BrokerId[]
  /** How the fair schedule differed, if another one came closer. */
  readonly avoided?: Mismatch["kind"]
}

const costs = { state: 3, answer: 2, epoch: 1 } as const
const costOf = ({ mismatch }: Attempt): number => (mismatch === undefined ? 0 : costs[mismatch.kind])

/** Follows a round by the fair schedule. If that differs from the tape, it tries the schedules of `delaysIn`. */
export function follow(follower: Follower, scene: Scene): Followed {
  const attempt = attemptsAt(follower, scene)
  const { winner, round } = scene
  const free = attempt({ winner })
  const locksOut = free.model.lockedOut
  const others = round.lockedOut?.filter((broker) => !locksOut.includes(broker)) ?? []
  const bases = others.length === 0 ? [{ winner }] : lockOuts(others).map((never) => ({ winner, never }))
  const fair = others.length === 0 ? free : closest(free, bases, attempt)
  const delayed = bases.flatMap((base) => delaysIn(fair.situation.trail).map((late) => ({ ...base, late })))
  const best = closest(fair, delayed, attempt)
  return { ...best, locksOut, ...(best !== fair && fair.mismatch && { avoided: fair.mismatch.kind }) }
}

/** The first attempt that comes closest to the tape. */
function closest(first: Attempt, schedules: readonly Schedule[], attempt: (schedule: Schedule) => Attempt): Attempt {
  let best = first
  for (const schedule of schedules) {
    if (best.mismatch === undefined) break
    const next = attempt(schedule)
    if (costOf(next) < costOf(best)) best = next
  }
  return best
}

/** Starts the round in the model. The result lets it come to rest, and compares. */
function attemptsAt({ topic, twin, situation, leads }: Follower, scene: Scene): (schedule: Schedule) => Attempt {
  const { round, before } = scene
  const real = seenIn(round, topic)
  const request = ofTopic(round.requests, topic)
  const sent =
    request && sendRequest(twin, situation, request, { before: ofTopic(before, topic), after: real.partitions })
  const afterRequest = { ...situation, state: sent?.state ?? situation.state, trail: null }
  const begun = round.server ? afterServerEvent(twin, afterRequest, round.server, scene) : afterRequest
  return (schedule) => {
    const isIdle = begun === undefined || (begun.state === situation.state && round.lockedOut === undefined)
    const rest = isIdle ? afterRequest : atRest(twin, begun, schedule)
    const model = { ...seenInModel(twin, rest, scene), answer: sent?.answerAt(rest.state) }
    const mismatch: Mismatch | undefined = begun ? mismatchOf(real, model, leads) : { kind: "state", fields: ["event"] }
    return { situation: rest, model, mismatch }
  }
}

/** Where nobody could describe the real cluster, only the answer is compared. */
function seenInModel(twin: Twin, { state }: Situation, { round, paused }: Scene): Seen {
  if (round.topics === undefined) return { controller: round.controller, lockedOut: round.lockedOut ?? [] }
  return {
    partitions: partitionViews(twin, state, modelTopic, paused.broker),
    controller: controllerIn(twin, state),
    lockedOut: lockedOutIn(twin, state, paused.broker),
  }
}
