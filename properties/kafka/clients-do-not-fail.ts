import { type Always, always } from "../../src/engine/index.ts"
import { clientRequest } from "./situations.ts"
import { hasLostMetadata, type KafkaClusterState } from "./stored-partitions.ts"

/** Kafka allows a client to report errors to its application, so this property is checked only on request. */
export const clientsDoNotFail: Always<KafkaClusterState> = always({
  name: "clients-do-not-fail",
  exercisedBy: clientRequest,
  says: "No response makes a client throw an exception, fail a send because of its sequence number, or move to a negative offset",
  cites: ["kafka.unlisted-leader", "kafka.unknown-producer", "kafka.producer-sequence", "kafka.undefined-epoch-end"],
  broken({ clients }) {
    for (const [client, { failure, positions }] of Object.entries(clients)) {
      if (failure !== undefined) return { client, ...failure }
      for (const [partition, position] of Object.entries(positions))
        if (position < 0) return { client, partition, position }
    }
    return null
  },
})

/** Whether a send has failed in a partition where a fault has cost a record, and with it the sequence number of its producer. */
export function failsAfterLoss(state: KafkaClusterState): boolean {
  const failures = Object.values(state.clients).flatMap(({ failure }) => failure ?? [])
  if (failures.length === 0) return false
  const affected = Object.values(state.history.affected ?? {})
  return (
    hasLostMetadata(state) ||
    failures.every(
      ({ partition, error }) => error !== "NullPointerException" && affected.some((one) => one.partition === partition),
    )
  )
}
