/**
 * The inputs of the group coordinator, and its responses. Besides the requests of consumers and administrators, the
 * inputs are expired timers and the follow-up work that is due when a record has been committed.
 */
import type { PartitionName, TopicName } from "../../broker/ids.ts"
import type { CommitsByPartition } from "../../transactions/offsets/offset-store.ts"
import type { BaseMember, ConnectionId, MemberIdentity, MemberProtocol } from "./group.ts"

interface Versioned {
  /** Old clients cannot understand some responses. Default: the newest version. */
  readonly apiVersion?: number
}

export const isBefore = (version: number, { apiVersion = version }: Versioned): boolean => apiVersion < version

export interface JoinGroup extends BaseMember, Versioned {
  readonly kind: "JoinGroup"
  readonly protocolType: string
  readonly protocols: readonly MemberProtocol[]
}

export interface SyncGroup extends MemberIdentity {
  readonly kind: "SyncGroup"
  readonly generation: number
  /** What the JoinGroup response has said, for the coordinator to check (KIP-559). */
  readonly protocol?: { readonly type: string | null; readonly name: string | null }
  /** The coordinator ignores these unless the leader sends them. */
  readonly assignments: readonly { readonly memberId: string; readonly assignment: string }[]
}

export interface ClassicHeartbeat extends MemberIdentity {
  readonly kind: "Heartbeat"
  readonly generation: number
}

export interface LeaveGroup extends MemberIdentity {
  readonly kind: "LeaveGroup"
}

/** LeaveGroup for a list of members. An administrator names a static member by its instance id alone. */
export interface RemoveMembers {
  readonly kind: "RemoveMembers"
  readonly members: readonly MemberIdentity[]
}

export interface ConsumerGroupHeartbeat extends BaseMember, Versioned {
  readonly kind: "ConsumerGroupHeartbeat"
  /** 0 joins, −1 leaves, and −2 leaves the partitions to a static successor. */
  readonly memberEpoch: number
  /** Each of these two is null if it has not changed. */
  readonly topics: readonly TopicName[] | null
  readonly owned: readonly PartitionName[] | null
  /** Absent if it has not changed. An empty one ends the subscription by pattern. */
  readonly regex?: string
  /** Whether it has every field, as after a failure. Then the response repeats the assignment. */
  readonly isFull: boolean
}

export interface GroupOffsetCommit<C = number> extends MemberIdentity, Versioned {
  readonly kind: "OffsetCommit"
  /** Or the member epoch. */
  readonly generation: number
  readonly offsets: CommitsByPartition<C>
  /** Whether it is TxnOffsetCommit. */
  readonly isTransactional?: true
}

export interface OffsetFetch {
  readonly kind: "OffsetFetch"
  /** Only members of KIP-848 name themselves. */
  readonly member: { readonly memberId: string; readonly epoch: number } | null
  readonly partitions: readonly PartitionName[]
  /** Whether it refuses an offset that an open transaction may still change (KIP-447). */
  readonly requireStable?: boolean
}

export type GroupRequest<C = number> =
  JoinGroup | SyncGroup | ClassicHeartbeat | LeaveGroup | ConsumerGroupHeartbeat | GroupOffsetCommit<C> | OffsetFetch

/** A timer that runs. Its caller keeps the clock, and hands it to `decide` when it is over. */
export interface GroupTimeout {
  readonly kind: "Timeout"
  readonly timer:
    | "session"
    | "pendingId"
    | "revocation"
    | "initialDelay"
    | "join"
    | "sync"
    | "oldJoin"
    | "memberJoin"
    | "memberSync"
  /** The members that it waits for. */
  readonly memberIds: readonly string[]
}

/** What a group still has to do once its record is committed. */
export type PostCommitInput =
  | ({ readonly kind: "AssignmentStored" } & Pick<SyncGroup, "generation" | "assignments">)
  /** `oldLeader` is for a client that cannot skip the assignment. */
  | { readonly kind: "ReplacementStored"; readonly memberId: string; readonly oldLeader?: string }
  | MemberRequestStored
  | PatternResolved

/** The JoinGroup or SyncGroup of a classic member of a KIP-848 group. */
export interface MemberRequestStored {
  readonly kind: "MemberRequestStored"
  readonly memberId: string
  /** The timer that has waited for it. */
  readonly ends: "memberJoin" | "memberSync"
  readonly awaitsSync: boolean
  /** The session of a new member begins only with this response. */
  readonly startsSession?: boolean
}

export interface PatternResolved {
  readonly kind: "PatternResolved"
  readonly regex: string
  readonly topics: readonly TopicName[]
}

export interface TopicsDeleted {
  readonly kind: "TopicsDeleted"
  readonly topics: readonly TopicName[]
  /** Their ids, if the coordinator has known them. */
  readonly ids?: readonly (number | undefined)[]
}

/** What an administrator deletes. */
export type GroupDeletion =
  | RemoveMembers
  | { readonly kind: "DeleteGroups" }
  | TopicsDeleted
  | { readonly kind: "OffsetExpired"; readonly partition: PartitionName }
  | { readonly kind: "OffsetDelete"; readonly partitions: readonly PartitionName[] }

export type GroupInput<C = number> = GroupRequest<C> | GroupDeletion | GroupTimeout | PostCommitInput

export type GroupError =
  | "NONE"
  | "NOT_COORDINATOR"
  | "UNKNOWN_MEMBER_ID"
  | "ILLEGAL_GENERATION"
  | "REBALANCE_IN_PROGRESS"
  | "MEMBER_ID_REQUIRED"
  | "INCONSISTENT_GROUP_PROTOCOL"
  | "GROUP_MAX_SIZE_REACHED"
  | "FENCED_INSTANCE_ID"
  | "UNRELEASED_INSTANCE_ID"
  | "FENCED_MEMBER_EPOCH"
  | "STALE_MEMBER_EPOCH"
  | "GROUP_ID_NOT_FOUND"
  | "NON_EMPTY_GROUP"
  | "INVALID_GROUP_ID"
  | "INVALID_SESSION_TIMEOUT"
  | "INVALID_REQUEST"
  | "INVALID_REGULAR_EXPRESSION"
  | "UNSUPPORTED_ASSIGNOR"
  | "UNSUPPORTED_VERSION"
  | "COORDINATOR_NOT_AVAILABLE"
  | "UNKNOWN_SERVER_ERROR"

/** The fields of all responses. Each has those of its API. */
export interface GroupResponse<C = number> {
  readonly error: GroupError
  readonly message?: string
  /** Of RemoveMembers: one for each member. */
  readonly errors?: readonly GroupError[]
  readonly memberId?: string
  /** Or the member epoch. */
  readonly generation?: number
  readonly protocolName?: string | null
  readonly leader?: string | null
  readonly members?: readonly (MemberIdentity & { readonly metadata: string })[]
  readonly skipAssignment?: boolean
  /** Of SyncGroup. */
  readonly assignment?: string
  /** The assignment of ConsumerGroupHeartbeat, or what OffsetDelete has deleted. */
  readonly partitions?: readonly PartitionName[]
  /** Of OffsetFetch: the offsets that exist, and the partitions that get UNSTABLE_OFFSET_COMMIT. */
  readonly offsets?: CommitsByPartition<C>
  readonly unstable?: readonly PartitionName[]
}

export interface AddressedGroupResponse<C = number> extends GroupResponse<C> {
  readonly to: ConnectionId
}
