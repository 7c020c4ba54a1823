import type { DriverState } from "../../../driver/driver.ts"
import { groupBy } from "../../../support/collections.ts"
import { QuorateError } from "../../../support/errors.ts"
import { ofTopic } from "../recording/changes.ts"
import type { Tape } from "../recording/tape.ts"
import type { Follower } from "./attempt.ts"
import { epochLeads, seenIn } from "./difference.ts"
import { type Followed, follow } from "./follow.ts"
import { type Instance, instanceOf, type Rules } from "./instance.ts"
import { type Scene, scenesOf } from "./scenes.ts"
import { atRest } from "./schedules.ts"

/** What the model of a topic made of a round. */
export interface Result {
  readonly topic: string
  readonly scene: Scene
  /** Undefined once the state has differed. */
  readonly followed: Omit<Followed, "situation"> | undefined
}

/** Follows each topic from its first request on. */
export function followTopics(tape: Tape, topics: readonly string[], rules: Rules): readonly Result[] {
  const scenes = scenesOf(tape)
  // While no server of the quorum fails, one does what they all do together, and is much faster.
  const hasFailures = tape.rounds.some(({ server }) => server?.role === "quorum")
  const cluster = { ...tape.cluster, quorum: hasFailures ? tape.cluster.quorum : 1 }
  return [...groupBy(topics, (topic) => partitionsOf(scenes, topic))].flatMap(([partitions, alike]) => {
    const firsts = alike.map((topic) => scenes.findIndex(({ round }) => ofTopic(round.requests, topic) !== undefined))
    const instance = instanceOf(cluster, partitions, rules)
    const starts = withoutTopic(instance, scenes, Math.max(...firsts))
    return alike.flatMap((topic, at) => {
      const first = firsts[at] ?? 0
      return resultsOf({ topic, instance, situation: starts[first] ?? instance.atRest, leads: [] }, scenes.slice(first))
    })
  })
}

function resultsOf(start: Follower, scenes: readonly Scene[]): readonly Result[] {
  const { topic } = start
  let follower: Follower | undefined = start
  return scenes.map((scene): Result => {
    if (follower === undefined) return { topic, scene, followed: undefined }
    const { situation, ...followed } = follow(follower, scene)
    const leads = scene.round.topics ? epochLeads(seenIn(scene.round, topic), followed.model) : follower.leads
    follower = followed.mismatch?.kind === "state" ? undefined : { ...follower, situation, leads }
    return { topic, scene, followed }
  })
}

/** The model before each round up to `last`, as long as it has had no request. Topics begin there. */
function withoutTopic(instance: Instance, scenes: readonly Scene[], last: number): readonly DriverState[] {
  let situation = atRest(instance, instance.atRest, { winner: scenes[0]?.winner })
  const situations = [situation]
  for (const scene of scenes.slice(0, last)) {
    situation = follow({ topic: "", instance, situation, leads: [] }, scene).situation
    situations.push(situation)
  }
  return situations
}

const partitionsMax = 8

/** How many partitions a topic would have at most, if every request were accepted. */
function partitionsOf(scenes: readonly Scene[], topic: string): number {
  let most = 1
  for (const { round, before } of scenes) {
    const request = ofTopic(round.requests, topic)
    if (request?.is === "create") most = Math.max(most, request.assignment.length)
    if (request?.is === "add-partition") most = Math.max(most, (ofTopic(before, topic)?.length ?? 0) + 1)
  }
  if (most <= partitionsMax) return most
  throw new QuorateError(
    "BAD_TRACE",
    `topic ${topic}: the model has at most ${partitionsMax} partitions, found ${most}`,
  )
}
