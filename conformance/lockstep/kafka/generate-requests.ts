import type { PartitionView, TopicRequest } from "../../../src/driver/instance/recording.ts"
import type { Chance } from "../../../src/engine/index.ts"
import { pickSome, pickWeighted, type WeightedValues } from "../chance.ts"

/** What the requests of one round are generated from. */
export interface RoundContext {
  readonly chance: Chance
  readonly brokers: readonly number[]
  /** The brokers that run and are not paused. */
  readonly running: readonly number[]
  /** The record that a write of this round sends. */
  readonly record: number
  /** Whether this episode deletes topics. */
  readonly deletes: boolean
}

const partitionsMax = 2

/** The next request for a topic, or none. Requests that can change the topic are the most likely. */
export function generateRequest(
  situation: RoundContext,
  partitions: readonly PartitionView[] = [],
): TopicRequest | undefined {
  const { chance, deletes } = situation
  const partition = chance.below(Math.max(1, partitions.length))
  const view = partitions[partition]
  if (view === undefined)
    return pickWeighted(chance, [
      [9, [generateCreation(situation)]],
      [1, [{ is: "delete" }, ...misplaced(0)]],
    ])
  const ofPartition = pickWeighted(chance, partitionRequests(situation, view))
  return pickWeighted<TopicRequest | undefined>(chance, [
    [150, [partition === 0 ? ofPartition : { ...ofPartition, partition }]],
    [14, [1, 2, 3].map((minInsyncReplicas) => ({ is: "configure", minInsyncReplicas }))],
    [6, [true, false, false].map((uncleanElection) => ({ is: "configure", uncleanElection }))],
    [partitions.length < partitionsMax ? 2 : 0, expansions(situation, view)],
    [deletes ? 3 : 0, [{ is: "delete" }]],
    [1, [generateCreation(situation), ...misplaced(partitions.length)]],
    [6, [undefined]],
  ])
}

export function generateCreation({ chance, brokers }: Pick<RoundContext, "chance" | "brokers">): TopicRequest {
  const factor = chance.pick([1, 2, 2, 2, 3, 3, 3])
  return {
    is: "create",
    assignment: Array.from({ length: chance.happens(0.1) ? 2 : 1 }, () => pickSome(chance, brokers, factor)),
    minInsyncReplicas: 1 + chance.below(chance.happens(0.1) ? 3 : factor),
    uncleanElection: chance.happens(0.2),
  }
}

type PartitionRequest = Extract<
  TopicRequest,
  { readonly partition?: number; readonly is: "write" | "reassign" | "cancel" | `elect-${string}` }
>

function partitionRequests(situation: RoundContext, view: PartitionView): readonly WeightedValues<PartitionRequest>[] {
  const { chance, record } = situation
  const isMoving = view.adding.length + view.removing.length > 0
  return [
    [view.leader === null ? 5 : 42, [{ is: "write", record }]],
    [view.leader === null ? 1 : 8, [{ is: "write", record, acks: 1 }]],
    [60, [{ is: "reassign", replicas: pickWeighted(chance, targets(situation, view)) }]],
    [isMoving ? 25 : 2, [{ is: "cancel" }]],
    [view.leader === view.replicas[0] ? 3 : 20, [{ is: "elect-preferred" }]],
    [view.leader === null ? 20 : 2, [{ is: "elect-unclean" }]],
  ]
}

/** Move, add or remove one replica; reorder them; any list; a list that is not valid. */
function targets(
  { chance, brokers, running }: RoundContext,
  view: PartitionView,
): readonly WeightedValues<readonly number[]>[] {
  const now = view.replicas.filter((id) => !view.removing.includes(id))
  const free = brokers.filter((id) => !now.includes(id))
  const movesTo = (to: number) => now.map((from) => now.map((id) => (id === from ? to : id)))
  return [
    [30, free.filter((id) => running.includes(id)).flatMap(movesTo)],
    [6, free.flatMap(movesTo)],
    [6, free.map((id) => [...now, id])],
    [now.length > 1 ? 6 : 0, now.map((removed) => now.filter((id) => id !== removed))],
    [8, [pickSome(chance, now, now.length)]],
    [6, [pickSome(chance, brokers, 1 + chance.below(3))]],
    [2, [[], [...now, ...now.slice(0, 1)], [...now, brokers.length + 1]]],
  ]
}

/** Kafka places the new partition, or the request does. It may name the wrong number of replicas. */
function expansions({ chance, brokers }: RoundContext, { replicas }: PartitionView): readonly TopicRequest[] {
  const sizes = [replicas.length, replicas.length, 1 + chance.below(3)]
  return [
    { is: "add-partition" },
    ...sizes.map((size) => ({ is: "add-partition", replicas: pickSome(chance, brokers, size) }) as const),
  ]
}

/** Requests for a partition that does not exist. */
const misplaced = (partition: number): readonly TopicRequest[] => [
  { is: "reassign", partition, replicas: [1] },
  { is: "cancel", partition },
  { is: "elect-preferred", partition },
]
