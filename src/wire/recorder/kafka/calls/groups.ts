import { only } from "../../../kafka/messages.ts"
import { call, type Partition, split, uncertainWithAll } from "./call.ts"
import type { Position } from "./logs.ts"

/** What a coordinator is looked up by. */
export const keyTypes = { group: 0, transaction: 1 }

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
export function commitOffset(group: string, { partition, offset }: Position) {
  const [name, partitionIndex] = split(partition)
  return call({
    f: "commit-offsets",
    seen: { group, partition, offset },
    api: "OffsetCommit",
    request: { groupId: group, topics: [{ name, partitions: [{ partitionIndex, committedOffset: BigInt(offset) }] }] },
    read: ({ topics }) => ({ errorCode: only(only(topics).partitions).errorCode }),
    uncertain: uncertainWithAll,
  })
}

/** The coordinator rejects this while an open transaction has an offset for the partition. */
export function committed(group: string, partition: Partition, reading: { readonly final?: boolean } = {}) {
  const [name, index] = split(partition)
  return call({
    f: "committed",
    seen: { group, partition, ...reading },
    api: "OffsetFetch",
    request: { groupId: group, topics: [{ name, partitionIndexes: [index] }], requireStable: true },
    read: ({ errorCode, topics }) => {
      const answer = errorCode === 0 ? only(only(topics).partitions) : { errorCode, committedOffset: -1 }
      return { errorCode: answer.errorCode, offset: Number(answer.committedOffset) }
    },
  })
}
