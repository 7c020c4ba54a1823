/**
 * The recorder's requests for finding a coordinator and for a group's offsets. Each function only describes a request:
 * `f` and `seen` are its name and its fields in the history, and `read` picks what the history shows of the response.
 */

import { keyTypes } from "../../../kafka/field-codes.ts"
import { only } from "../../../kafka/messages.ts"
import { call, splitPartitionName, type TopicPartitionName, uncertainErrorsWithAcksAll } from "./call.ts"
import type { PartitionPosition } from "./logs.ts"

export function findCoordinator(type: keyof typeof keyTypes, key: string) {
  return call({
    f: "find-coordinator",
    seen: { key },
    api: "FindCoordinator",
    request: { key, keyType: keyTypes[type] },
    read: ({ errorCode, nodeId }) => ({ errorCode, coordinator: nodeId }),
  })
}

/** Commits an offset as a consumer that is no member of the group. */
export function commitOffset(group: string, { partition, offset }: PartitionPosition) {
  const [name, partitionIndex] = splitPartitionName(partition)
  return call({
    f: "commit-offsets",
    seen: { group, partition, offset },
    api: "OffsetCommit",
    request: { groupId: group, topics: [{ name, partitions: [{ partitionIndex, committedOffset: BigInt(offset) }] }] },
    read: ({ topics }) => ({ errorCode: only(only(topics).partitions).errorCode }),
    uncertain: uncertainErrorsWithAcksAll,
  })
}

/** The coordinator rejects this while an open transaction has an offset for the partition. */
export function fetchCommitted(
  group: string,
  partition: TopicPartitionName,
  reading: { readonly final?: boolean } = {},
) {
  const [name, index] = splitPartitionName(partition)
  return call({
    f: "committed",
    seen: { group, partition, ...reading },
    api: "OffsetFetch",
    request: { groupId: group, topics: [{ name, partitionIndexes: [index] }], requireStable: true },
    read: ({ errorCode, topics }) => {
      const response = errorCode === 0 ? only(only(topics).partitions) : { errorCode, committedOffset: -1 }
      return { errorCode: response.errorCode, offset: Number(response.committedOffset) }
    },
  })
}
