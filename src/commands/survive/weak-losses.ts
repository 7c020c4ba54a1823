// Shows for each weak setting how it loses an acknowledged record. The timelines are fixed, and not searched, so that
// the verdict depends neither on `--events` nor on the number of replicas.

import {
  type ClusterLayout,
  type ClusterTopic,
  canExist,
  type LayoutServer,
  listCheckedTopics,
  votersOf,
} from "../../deployment/layout.ts"
import { classifyTopics, labelsOf, type TopicClass } from "../../deployment/topic-classes.ts"
import { cached } from "../../support/collections.ts"
import { failureOf, lateReturnOf, returnOf, returnWithoutDisk } from "./failures.ts"
import { findLossTimeline, type LossKind, listStarts, write } from "./losses.ts"
import type { OutageEvent } from "./runs/run.ts"
import type { SurvivalEvent } from "./runs/timeline-event.ts"

type Replicas = readonly LayoutServer[]

/**
 * Three ways to get followers out of the ISR: they are out already, they fail, or each fails and returns without
 * catching up. If they are voters too, only the last way keeps the quorum.
 */
const departures: readonly ((followers: Replicas) => readonly OutageEvent[])[] = [
  () => [],
  (followers) => followers.map(failureOf),
  (followers) => followers.flatMap((one) => [failureOf(one), lateReturnOf(one)]),
]

const loseOnlyCopy = (replicas: Replicas): readonly (readonly OutageEvent[])[] =>
  departures.map((leave) => [
    ...leave(replicas.slice(1)),
    write,
    ...replicas.slice(0, 1).flatMap((leader) => [failureOf(leader), returnWithoutDisk(leader)]),
  ])

/** The first follower misses the record, and wins the election, because it is the first replica that runs. */
const electStaleFollower = ([leader, stale, ...others]: Replicas): readonly (readonly OutageEvent[])[] =>
  leader === undefined || stale === undefined
    ? []
    : departures.map((leave) => [...leave([stale]), write, ...leave(others), failureOf(leader), returnOf(stale)])

/** The last broker to fail is an ephemeral one, and it is the first to come back. */
function restartAll(replicas: Replicas): readonly (readonly OutageEvent[])[] {
  const ordered = replicas.toSorted((a, b) => Number(a.isEphemeral ?? false) - Number(b.isEphemeral ?? false))
  return [[write, ...ordered.map(failureOf), ...ordered.toReversed().map(returnOf)]]
}

/** Voters that all begin with empty disks agree that there are no topics. */
function restartVoters(layout: ClusterLayout): readonly OutageEvent[] {
  const voters = votersOf(layout)
  const ephemeral = voters.filter(({ isEphemeral }) => isEphemeral)
  return [write, ...voters.map(failureOf), ...ephemeral.map(returnOf)]
}

interface Weakness {
  readonly kind: LossKind
  readonly isIn: (topic: ClusterTopic, layout: ClusterLayout) => boolean
  /** The leader is the first replica. Each sequence is tried until one loses a record. */
  readonly sequences: (replicas: Replicas, layout: ClusterLayout) => readonly (readonly OutageEvent[])[]
}

const weaknesses = {
  ephemeralStorage: {
    kind: "failures",
    isIn: (_, layout) => layout.servers.some(({ isEphemeral }) => isEphemeral),
    sequences: (replicas, layout) => [...restartAll(replicas), restartVoters(layout)],
  },
  automaticUncleanElections: {
    kind: "failures",
    isIn: ({ uncleanElection, replicationFactor }) => uncleanElection && replicationFactor > 1,
    sequences: electStaleFollower,
  },
  singleReplica: {
    kind: "lostDisk",
    isIn: ({ replicationFactor }) => replicationFactor === 1,
    sequences: loseOnlyCopy,
  },
  minIsrOne: {
    kind: "lostDisk",
    isIn: ({ replicationFactor, minInsyncReplicas }) => replicationFactor > 1 && minInsyncReplicas === 1,
    sequences: loseOnlyCopy,
  },
} satisfies Readonly<Record<string, Weakness>>

/** A weak setting of a cluster, and the topics that have it. */
export interface WeakSetting {
  readonly name: keyof typeof weaknesses
  readonly topics: readonly ClusterTopic[]
}

export const listWeakSettings = (layout: ClusterLayout): readonly WeakSetting[] =>
  Object.entries<Weakness>(weaknesses).flatMap(([name, { isIn }]) => {
    const topics = listCheckedTopics(layout).filter((topic) => canExist(layout, topic) && isIn(topic, layout))
    return topics.length === 0 ? [] : [{ name: name as WeakSetting["name"], topics }]
  })

export interface WeakLoss {
  readonly name: WeakSetting["name"]
  readonly kind: LossKind
  /** The labels of the topics, which all have the same settings. */
  readonly topics: readonly string[]
  readonly timeline: readonly SurvivalEvent[]
}

const known = new WeakMap<ClusterLayout, readonly WeakLoss[]>()

/** The losses that the model has shown, for each weak setting and each kind of topic. Internal topics come last. */
export const findWeakLosses = (layout: ClusterLayout): readonly WeakLoss[] =>
  cached(known, layout, () =>
    listWeakSettings(layout).flatMap(({ name, topics }) => {
      const { kind, sequences } = weaknesses[name]
      const place = (same: TopicClass): number => topics.indexOf(same.topics[0] as ClusterTopic)
      return classifyTopics(topics)
        .toSorted((a, b) => place(a) - place(b))
        .flatMap((same) => {
          for (const { run } of listStarts(layout, same))
            for (const events of sequences(run.replicas, run.layout)) {
              const timeline = findLossTimeline(run, events)
              if (timeline !== undefined) return [{ name, kind, topics: labelsOf(same.topics), timeline }]
            }
          return []
        })
    }),
  )
