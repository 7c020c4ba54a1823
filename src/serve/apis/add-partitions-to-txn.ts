import { code, findPartition, serves } from "../api.ts"
import { isInternal } from "../topics.ts"
import { askTransaction, senderOf } from "../transactions.ts"

export const serveAddPartitionsToTxn = serves("AddPartitionsToTxn", [0, 3], async (request, at) => {
  const found = request.topics.map((topic) =>
    topic.partitions.map((index) =>
      isInternal(topic.name) ? "TOPIC_AUTHORIZATION_FAILED" : findPartition(at, topic, index),
    ),
  )
  const all = found.flat().flatMap((one) => (typeof one === "string" ? [] : one.partition))
  const { error } =
    all.length < found.flat().length
      ? ({ error: "OPERATION_NOT_ATTEMPTED" } as const)
      : await askTransaction(at, { kind: "AddPartitionsToTxn", ...senderOf(request), partition: all[0] ?? "", all })
  return {
    resultsByTopic: request.topics.map(({ name, partitions }, row) => ({
      name,
      resultsByPartition: partitions.map((partitionIndex, column) => {
        const one = found[row]?.[column]
        return { partitionIndex, partitionErrorCode: code(typeof one === "string" ? one : error) }
      }),
    })),
  }
})
