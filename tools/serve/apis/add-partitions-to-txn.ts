import { defineApi, type FoundPartition, findPartition, type ServedErrorName, toErrorCode } from "../api.ts"
import { distinctPartitions } from "../partition-lists.ts"
import { isInternal } from "../topics.ts"
import { callTransactionCoordinator, senderOf } from "../transactions.ts"

/** It adds all partitions or none. */
export const serveAddPartitionsToTxn = defineApi("AddPartitionsToTxn", [0, 3], async (request, context) => {
  const find = (name: string, index: number): FoundPartition | ServedErrorName =>
    isInternal(name) ? "TOPIC_AUTHORIZATION_FAILED" : findPartition(context, { name }, index)
  const found = request.topics.flatMap(({ name, partitions }) => partitions.map((index) => find(name, index)))
  const all = found.flatMap((one) => (typeof one === "string" ? [] : one.partition))
  if (all.length < found.length)
    return {
      resultsByTopic: distinctPartitions(request.topics, (topic) => topic.partitions, Number).map(
        ([{ name }, partitions]) => ({
          name,
          resultsByPartition: partitions.map((partitionIndex) => {
            const one = find(name, partitionIndex)
            return {
              partitionIndex,
              partitionErrorCode: toErrorCode(typeof one === "string" ? one : "OPERATION_NOT_ATTEMPTED"),
            }
          }),
        }),
      ),
    }
  // The model's own producers add one `partition` at a time. A real one names several, and `all` then replaces that field.
  const { error } = await callTransactionCoordinator(context, {
    kind: "AddPartitionsToTxn",
    ...senderOf(request),
    partition: all[0] ?? "",
    all,
  })
  return {
    resultsByTopic: request.topics.map(({ name, partitions }) => ({
      name,
      resultsByPartition: partitions.map((partitionIndex) => ({
        partitionIndex,
        partitionErrorCode: toErrorCode(error),
      })),
    })),
  }
})
