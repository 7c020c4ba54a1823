// The partitions for which a plan is checked. If the user has not listed the replicas of a topic, these are all
// assignments that Kafka can choose for it.

import { indexOf, partitionName } from "../../model/broker/index.ts"
import { groupBy } from "../../support/collections.ts"
import type { PlanCluster, PlanTopic } from "../cluster.ts"
import type { ChangePlan } from "../steps/expand.ts"
import type { Subject } from "../steps/read-operations.ts"

/** Partitions with the same settings and brokers, which the plan treats alike. It has the name of the first. */
export interface Placement extends Subject {
  readonly settings: PlanTopic["settings"]
  /** How many there are. 0 for an assignment that Kafka could have chosen instead. */
  readonly count: number
}

export interface PlacementGroup {
  readonly placements: readonly Placement[]
  /** Set if Kafka chooses the replicas. */
  readonly open?: {
    readonly topics: readonly string[]
    readonly partitions: number
    /** Whether every broker leads one of them, because a topic has at least as many partitions as there are brokers. */
    readonly coversBrokers: boolean
    /** The sets of brokers that Kafka can choose. Undefined if there are too many to try. */
    readonly sets: readonly (readonly number[])[] | undefined
  }
}

/** The most sets of brokers that a check tries, for all open groups together. About 70 brokers have so many sets of three. */
const setsMax = 60_000

export function listPlacementGroups(plan: ChangePlan): readonly PlacementGroup[] {
  const { cluster, named } = plan
  const all = [...cluster.topics, ...listNewPartitions(plan)].flatMap((topic) =>
    topic.partitions.map(({ name, replicas }) => {
      // `named` has the partitions and topics that some step treats differently. Each of those is a kind of its own.
      const own = named.has(name) ? name : named.has(topic.name) ? topic.name : ""
      const kind = JSON.stringify([topic.settings, replicas.length, own])
      return { name, topic: topic.name, replicas, settings: topic.settings, count: 1, kind, isPlaced: topic.isPlaced }
    }),
  )
  const merge = (some: Readonly<typeof all>): readonly Placement[] =>
    [...groupBy(some, ({ kind, replicas }) => `${kind}${replicas}`).values()].map((same) => ({
      ...same[0],
      count: same.length,
    }))
  const open = [
    ...groupBy(
      all.filter(({ isPlaced }) => !isPlaced),
      ({ kind }) => kind,
    ).values(),
  ]
  let room = setsMax
  return [
    { placements: merge(all.filter(({ isPlaced }) => isPlaced)) },
    ...open.map((same): PlacementGroup => {
      const byTopic = groupBy(same, ({ topic }) => topic)
      const sets = listReplicaSets(cluster, same[0].replicas.length, room)
      room -= sets?.length ?? 0
      const coversBrokers = [...byTopic.values()].some(({ length }) => length >= cluster.brokers.length)
      const placements = merge(same).filter(({ replicas }) => spansRacks(cluster, replicas))
      const first = { ...same[0], count: 0, replicas: sets?.[0] ?? same[0].replicas }
      return {
        placements: placements.length > 0 ? placements : [first],
        open: { topics: [...byTopic.keys()], partitions: same.length, coversBrokers, sets },
      }
    }),
  ]
}

/** One more partition for each topic that the plan expands (`grown`). It is checked as a topic that does not exist at first. */
const listNewPartitions = ({ cluster, grown }: ChangePlan): readonly PlanTopic[] =>
  cluster.topics.flatMap((topic) => {
    const last = topic.partitions.at(-1)
    if (last === undefined || !grown.has(topic.name)) return []
    const partitions = [{ ...last, name: partitionName(topic.name, indexOf(last.name) + 1) }]
    return { ...topic, settings: { ...topic.settings, exists: false }, isPlaced: false, partitions }
  })

/** Kafka gives a rack a second replica of a partition only after every other rack has one, if it has a broker left. */
function spansRacks({ brokers, rackOf }: PlanCluster, replicas: readonly number[]): boolean {
  if (rackOf.size === 0) return true
  const countIn = (id: number): number => replicas.filter((one) => rackOf.get(one) === rackOf.get(id)).length
  const most = Math.max(...replicas.map(countIn))
  return most === 1 || brokers.every((id) => replicas.includes(id) || countIn(id) >= most - 1)
}

function listReplicaSets(cluster: PlanCluster, size: number, room: number): readonly (readonly number[])[] | undefined {
  const { brokers } = cluster
  // The binomial coefficient, so that too many sets are refused before any is listed.
  let count = 1
  for (let taken = 0; taken < size; taken += 1) count = (count * (brokers.length - taken)) / (taken + 1)
  if (count > room) return undefined
  const choose = (from: number, left: number): readonly (readonly number[])[] =>
    left === 0
      ? [[]]
      : brokers.slice(from).flatMap((id, at) => choose(from + at + 1, left - 1).map((rest) => [id, ...rest]))
  return choose(0, size).filter((set) => spansRacks(cluster, set))
}

export const listOrders = (ids: readonly number[]): readonly (readonly number[])[] =>
  ids.length <= 1 ? [ids] : ids.flatMap((first, at) => listOrders(ids.toSpliced(at, 1)).map((rest) => [first, ...rest]))
