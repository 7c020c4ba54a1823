import { type AnyError, code, type FoundPartition, findPartition, serves } from "../api.ts"
import { distinctPartitions } from "../partition-lists.ts"
import { isInternal } from "../topics.ts"
import { askTransaction, senderOf } from "../transactions.ts"

/** It adds all partitions or none. */
export const serveAddPartitionsToTxn = serves("AddPartitionsToTxn", [0, 3], async (request, at) => {
  const find = (name: string, index: number): FoundPartition | AnyError =>
    isInternal(name) ? "TOPIC_AUTHORIZATION_FAILED" : findPartition(at, { name }, index)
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
              partitionErrorCode: code(typeof one === "string" ? one : "OPERATION_NOT_ATTEMPTED"),
            }
          }),
        }),
      ),
    }
  const { error } = await askTransaction(at, {
    kind: "AddPartitionsToTxn",
    ...senderOf(request),
    partition: all[0] ?? "",
    all,
  })
  return {
    resultsByTopic: request.topics.map(({ name, partitions }) => ({
      name,
      resultsByPartition: partitions.map((partitionIndex) => ({ partitionIndex, partitionErrorCode: code(error) })),
    })),
  }
})
