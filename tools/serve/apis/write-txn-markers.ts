import type { TxnMarker } from "../../../src/model/transactions/entries.ts"
import {
  type ApiRequest,
  type BrokerRequestContext,
  defineApi,
  findPartition,
  type ServedErrorName,
  toErrorCode,
} from "../api.ts"
import { distinctPartitions } from "../partition-lists.ts"
import { modelId } from "../server.ts"

type RequestedMarker = ApiRequest<"WriteTxnMarkers">["markers"][number]

/**
 * The brokers' own markers travel inside the model. This serves an operator who ends a hanging transaction (KIP-664).
 */
export const serveWriteTxnMarkers = defineApi("WriteTxnMarkers", [0, 2], async (request, context) => {
  const markers = request.markers.map(async (asked) => {
    const topics = distinctPartitions(asked.topics, (topic) => topic.partitionIndexes, Number).map(
      async ([{ name }, indexes]) => {
        const errors = await Promise.all(indexes.map((index) => write(context, toMarker(asked), name, index)))
        return {
          name,
          partitions: indexes.map((partitionIndex, place) => ({
            partitionIndex,
            errorCode: toErrorCode(errors[place]),
          })),
        }
      },
    )
    return { producerId: asked.producerId, topics: await Promise.all(topics) }
  })
  return { markers: (await Promise.all(markers)).filter(({ topics }) => topics.length > 0) }
})

const toMarker = ({
  producerId,
  producerEpoch,
  coordinatorEpoch,
  transactionResult,
  transactionVersion,
}: RequestedMarker): TxnMarker => ({
  kind: "marker",
  producerId: Number(producerId),
  producerEpoch,
  coordinatorEpoch,
  result: transactionResult ? "commit" : "abort",
  protocol: transactionVersion >= 2 ? "KIP-890" : "KIP-98",
})

async function write(
  context: BrokerRequestContext,
  marker: TxnMarker,
  name: string,
  index: number,
): Promise<ServedErrorName | null> {
  const { server, broker } = context
  const found = findPartition(context, { name }, index)
  if (typeof found === "string" || found.replica === null) return "UNKNOWN_TOPIC_OR_PARTITION"
  if (!Number.isSafeInteger(marker.producerId) || marker.producerId < 0 || marker.producerEpoch < 0)
    return "INVALID_REQUEST"
  if (!server.store.hasRoom(Buffer.alloc(0), 1)) return "KAFKA_STORAGE_ERROR"
  // The model expects a marker from the coordinator of a transactional id. An operator is neither, so this broker and
  // an empty id stand in.
  const request = {
    kind: "WriteTxnMarkers",
    coordinator: broker,
    id: modelId(""),
    partition: found.partition,
    marker,
  } as const
  return (await server.driver.transactions.submit(broker, request)).error
}
