import { array, bool, bytes, type Definitions, type Field, int16, int32, int64, string, structs } from "../fields.ts"

const text = string.nullable()

/** The offsets of a commit, inside a transaction or outside. They got their leader epochs in different versions. */
export function offsetsWith(committedLeaderEpoch: Field<number>) {
  return structs({
    name: string,
    partitions: structs({
      partitionIndex: int32,
      committedOffset: int64,
      committedLeaderEpoch,
      committedMetadata: text,
    }),
  })
}

export const commitErrors = structs({ name: string, partitions: structs({ partitionIndex: int32, errorCode: int16 }) })

/** Requests to the coordinator of a group. */
export const groupApis = {
  JoinGroup: {
    key: 11,
    versions: [2, 9],
    flexibleSince: 6,
    request: {
      groupId: string,
      sessionTimeoutMs: int32,
      rebalanceTimeoutMs: int32,
      memberId: string,
      groupInstanceId: text.since(5),
      protocolType: string,
      protocols: structs({ name: string, metadata: bytes }),
      reason: text.since(8),
    },
    answer: {
      throttleTimeMs: int32,
      errorCode: int16,
      generationId: int32,
      protocolType: text.since(7),
      protocolName: text,
      leader: string,
      skipAssignment: bool.since(9),
      memberId: string,
      members: structs({ memberId: string, groupInstanceId: text.since(5), metadata: bytes }),
    },
  },
  SyncGroup: {
    key: 14,
    versions: [1, 5],
    flexibleSince: 4,
    request: {
      groupId: string,
      generationId: int32,
      memberId: string,
      groupInstanceId: text.since(3),
      protocolType: text.since(5),
      protocolName: text.since(5),
      assignments: structs({ memberId: string, assignment: bytes }),
    },
    answer: {
      throttleTimeMs: int32,
      errorCode: int16,
      protocolType: text.since(5),
      protocolName: text.since(5),
      assignment: bytes,
    },
  },
  OffsetCommit: {
    key: 8,
    versions: [2, 9],
    flexibleSince: 8,
    request: {
      groupId: string,
      generationIdOrMemberEpoch: int32.or(-1),
      memberId: string,
      groupInstanceId: text.since(7),
      retentionTimeMs: int64.until(4).or(-1),
      topics: offsetsWith(int32.since(6).or(-1)),
    },
    answer: { throttleTimeMs: int32.since(3), topics: commitErrors },
  },
  OffsetFetch: {
    key: 9,
    versions: [1, 7],
    flexibleSince: 6,
    request: {
      groupId: string,
      topics: structs({ name: string, partitionIndexes: array(int32) }),
      requireStable: bool.since(7),
    },
    answer: {
      throttleTimeMs: int32.since(3),
      topics: structs({
        name: string,
        partitions: structs({
          partitionIndex: int32,
          committedOffset: int64,
          committedLeaderEpoch: int32.since(5).or(-1),
          metadata: text,
          errorCode: int16,
        }),
      }),
      errorCode: int16.since(2),
    },
  },
} as const satisfies Definitions
