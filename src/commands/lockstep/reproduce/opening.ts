import { indexOf, type StoredMetadata, topicOf } from "../../../model/broker/index.ts"
import type { Move } from "../recording/tape.ts"

/**
 * The moves that bring a new cluster into the start state of the model. Kafka gives a new partition to its first replica. So each
 * topic is created with its leaders first, and the replicas are then put into their order, which changes no leader.
 */
export function openingMoves(
  { topics, partitions }: StoredMetadata,
  spares: readonly number[],
  uncleanElection: boolean,
): readonly Move[] {
  const stops = spares.map((id): Move => ({ server: { is: "stop", role: "broker", id } }))
  const creations = Object.entries(topics).map(([topic, { minInsyncReplicas }]): Move => {
    const assignment = partitions
      .filter(({ partition }) => topicOf(partition) === topic)
      .toSorted((a, b) => indexOf(a.partition) - indexOf(b.partition))
      .map(({ leader, replicas }) => replicas.toSorted((a, b) => Number(b === leader) - Number(a === leader)))
    return { requests: { [topic]: { is: "create", assignment, minInsyncReplicas, uncleanElection } } }
  })
  const reorderings = partitions
    .filter(({ leader, replicas }) => leader !== null && leader !== replicas[0])
    .map(
      ({ partition, replicas }): Move => ({
        requests: { [topicOf(partition)]: { is: "reassign", partition: indexOf(partition), replicas } },
      }),
    )
  return [...stops, ...creations, ...reorderings]
}
