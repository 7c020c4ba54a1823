import type { TxnMarker } from "../../model/transactions/entries.ts"
import { type AnyError, type Arrived, code, findPartition, type RequestOf, serves } from "../api.ts"
import { distinctPartitions } from "../partition-lists.ts"
import { modelId } from "../server.ts"

type Asked = RequestOf<"WriteTxnMarkers">["markers"][number]

/** The brokers' own markers travel inside the model. This serves an operator who ends a hanging transaction (KIP-664). */
export const serveWriteTxnMarkers = serves("WriteTxnMarkers", [0, 2], async (request, at) => {
  const markers = request.markers.map(async (asked) => {
    const topics = distinctPartitions(asked.topics, (topic) => topic.partitionIndexes, Number).map(
      async ([{ name }, indexes]) => {
        const errors = await Promise.all(indexes.map((index) => write(at, markerOf(asked), name, index)))
        return {
          name,
          partitions: indexes.map((partitionIndex, place) => ({ partitionIndex, errorCode: code(errors[place]) })),
        }
      },
    )
    return { producerId: asked.producerId, topics: await Promise.all(topics) }
  })
  return { markers: (await Promise.all(markers)).filter(({ topics }) => topics.length > 0) }
})

const markerOf = ({
  producerId,
  producerEpoch,
  coordinatorEpoch,
  transactionResult,
  transactionVersion,
}: Asked): TxnMarker => ({
  kind: "marker",
  producerId: Number(producerId),
  producerEpoch,
  coordinatorEpoch,
  result: transactionResult ? "commit" : "abort",
  protocol: transactionVersion >= 2 ? "KIP-890" : "KIP-98",
})

async function write(at: Arrived, marker: TxnMarker, name: string, index: number): Promise<AnyError | null> {
  const { server, broker } = at
  const found = findPartition(at, { name }, index)
  if (typeof found === "string" || found.replica === null) return "UNKNOWN_TOPIC_OR_PARTITION"
  if (!Number.isSafeInteger(marker.producerId) || marker.producerId < 0 || marker.producerEpoch < 0)
    return "INVALID_REQUEST"
  if (!server.store.hasRoom(Buffer.alloc(0), 1)) return "KAFKA_STORAGE_ERROR"
  const request = {
    kind: "WriteTxnMarkers",
    coordinator: broker,
    id: modelId(""),
    partition: found.partition,
    marker,
  } as const
  return (await server.driver.transactions.submit(broker, request)).error
}
