/**
 * The state of a group at its coordinator, for the classic protocol and for KIP-848 (`type: "consumer"`). The fields
 * are mutable because each decision works on a copy. Fields that are "only for real clients" are set when the model
 * serves real Kafka clients, and are absent in a search.
 */
import type { PartitionName, TopicName } from "../../broker/ids.ts"
import { type FixNotes, fixNotesOf, isKnownOnlyFromLog } from "./group.variants.ts"

/** Names the connection of a request, so that its response can come later. The caller makes it up. */
export type ConnectionId = string

/** An assignor that a classic member offers. The coordinator reads `metadata` only to migrate a group. */
export interface MemberProtocol {
  readonly name: string
  readonly metadata: string
}

export interface MemberIdentity extends FixNotes {
  memberId: string
  /** `group.instance.id`. Null in a dynamic member. */
  instanceId: string | null
}

/** What a real client has said about itself. It is stored with its member, and goes with it. The consumers of a search have none. */
export interface MemberProfile {
  readonly clientId: string
  readonly clientHost: string
  readonly sessionMs: number
  /** A KIP-848 heartbeat leaves out each of these three if it has not changed. */
  readonly rebalanceMs?: number
  readonly rackId?: string
  /** `group.remote.assignor`. */
  readonly assignor?: string
}

export interface BaseMember extends MemberIdentity {
  profile?: MemberProfile
}

export interface ClassicMember extends BaseMember {
  protocols: readonly MemberProtocol[]
  /** What the leader gave it. Empty if nothing. */
  assignment: string
  /** The requests that the coordinator holds. While there is one, the session does not expire. */
  awaitingJoin: ConnectionId | null
  awaitingSync: ConnectionId | null
  /** Only with `downgradeEpochs: kept`: it stands for the generation until the next one begins. */
  epoch?: number
}

export interface ClassicGroupMetadata {
  readonly type: "classic"
  state: "Empty" | "PreparingRebalance" | "CompletingRebalance" | "Stable"
  generation: number
  protocolType: string | null
  /** The assignor of this generation. Null until the first members have joined. */
  protocolName: string | null
  leader: string | null
  members: ClassicMember[]
  /** Ids that newcomers have got, and not yet used (KIP-394). */
  pendingMembers: string[]
  /** The session timeouts of those ids. Only for real clients. */
  pendingSessionMs?: Readonly<Record<string, number>>
  /** Members of this generation that have not sent SyncGroup. */
  pendingSync: string[]
  /** The rebalance timeout when the join phase began. Only for real clients. */
  joinMs?: number
  /** How often the initial delay has been extended, and whether a member has joined since. Only for real clients. */
  delay?: { readonly extensions: number; readonly hasNewMember: boolean }
  /** The subscribed topics when this generation began, or null if they are unreadable. Only for real clients. */
  topics?: readonly TopicName[] | null
}

/** Partitions, each with the member epoch in which it was assigned. */
export type HeldPartitions = Readonly<Record<PartitionName, number>>

export interface ConsumerMember extends BaseMember {
  /** At most the group's `assignmentEpoch`. It is −2 while a static member is away. */
  epoch: number
  previousEpoch: number
  state: "STABLE" | "UNREVOKED_PARTITIONS" | "UNRELEASED_PARTITIONS"
  topics: readonly TopicName[]
  /** Its subscription by regular expression. The matching topics are null until the coordinator has resolved it. */
  pattern?: { readonly regex: string; readonly topics: readonly TopicName[] | null }
  target: readonly PartitionName[]
  /** No other member has a partition of these two. */
  assigned: HeldPartitions
  revoking: HeldPartitions
  /** Null unless the member speaks the classic protocol. */
  protocols: readonly MemberProtocol[] | null
}

/** A group of KIP-848. All of it is written to the log. */
export interface ConsumerGroupMetadata {
  readonly type: "consumer"
  groupEpoch: number
  /** The group epoch for which the members' targets were computed. */
  assignmentEpoch: number
  /** Whether its targets have no timestamp, as in a new, upgraded or emptied group. Then nothing delays the next ones. */
  isTargetUndated?: true
  /** The subscribed partitions in this group epoch. Kafka keeps a hash of them. */
  partitions: readonly PartitionName[]
  members: ConsumerMember[]
}

export type GroupMetadata = ClassicGroupMetadata | ConsumerGroupMetadata
export type OffsetsByPartition = Readonly<Record<PartitionName, number>>

export const emptyClassicGroup = (): ClassicGroupMetadata => ({
  type: "classic",
  state: "Empty",
  generation: 0,
  protocolType: null,
  protocolName: null,
  leader: null,
  members: [],
  pendingMembers: [],
  pendingSync: [],
})

export const emptyConsumerGroup = (epoch: number): ConsumerGroupMetadata => ({
  type: "consumer",
  groupEpoch: epoch,
  assignmentEpoch: epoch,
  isTargetUndated: true,
  partitions: [],
  members: [],
})

const memberIn = (from: BaseMember): BaseMember => ({
  ...(from.profile && { profile: from.profile }),
  ...fixNotesOf(from),
  memberId: from.memberId,
  instanceId: from.instanceId,
})

export const newClassicMember = (
  from: BaseMember,
  protocols: readonly MemberProtocol[],
  assignment = "",
): ClassicMember => ({
  ...memberIn(from),
  protocols,
  assignment,
  awaitingJoin: null,
  awaitingSync: null,
})

export const newConsumerMember = (from: BaseMember): ConsumerMember => ({
  ...memberIn(from),
  epoch: 0,
  previousEpoch: -1,
  state: "STABLE",
  topics: [],
  target: [],
  assigned: {},
  revoking: {},
  protocols: null,
})

/** KIP-848 assigns by topic id. So a member holds the partitions of a deleted topic under a name that no new topic can have. */
export const deletedTopic = (topicId: number): TopicName => `#${topicId}`
export const isOfDeletedTopic = (partition: PartitionName): boolean => partition.startsWith("#")

export const partitionsIn = (held: HeldPartitions): PartitionName[] => Object.keys(held).sort()
export const heldSince = (epoch: number, partitions: readonly PartitionName[]): HeldPartitions =>
  Object.fromEntries(partitions.map((partition) => [partition, epoch]))

/** A member holds a partition until it has reported the revocation. */
export const heldBy = ({ assigned, revoking }: ConsumerMember): PartitionName[] =>
  partitionsIn({ ...assigned, ...revoking })

export const isHeldByOther = (
  { members }: ConsumerGroupMetadata,
  member: ConsumerMember,
  partition: PartitionName,
): boolean => members.some((one) => one !== member && (partition in one.assigned || partition in one.revoking))

export const findStaticMember = <M extends MemberIdentity>(
  members: readonly M[],
  { instanceId }: MemberIdentity,
): M | undefined => (instanceId === null ? undefined : members.find((one) => one.instanceId === instanceId))

/** The member that a request comes from, or the error for it (ClassicGroup.validateMember). */
export function validateMember<M extends MemberIdentity>(
  members: readonly M[],
  from: MemberIdentity,
): M | "UNKNOWN_MEMBER_ID" | "FENCED_INSTANCE_ID" {
  const member =
    from.instanceId === null
      ? members.find(({ memberId }) => memberId === from.memberId)
      : findStaticMember(members, from)
  if (member === undefined) return "UNKNOWN_MEMBER_ID"
  if (member.memberId === from.memberId) return member
  return isKnownOnlyFromLog(member) ? "UNKNOWN_MEMBER_ID" : "FENCED_INSTANCE_ID"
}

export const isSupported = (members: readonly Pick<ConsumerMember, "protocols">[], { name }: MemberProtocol): boolean =>
  members.every(({ protocols }) => protocols?.some((one) => one.name === name) ?? true)

/** The rebalance timeout of a group is the largest one of its members. */
export const rebalanceMsOf = ({ members }: ClassicGroupMetadata): number =>
  Math.max(0, ...members.map(({ profile }) => profile?.rebalanceMs ?? 0))

export const metadataOf = ({ protocols }: ClassicMember, protocolName: string | null): string =>
  (protocols.find(({ name }) => name === protocolName) ?? protocols[0])?.metadata ?? ""

/** The state that an administrator sees (ConsumerGroup.maybeUpdateGroupState). */
export function groupState(group: GroupMetadata): ClassicGroupMetadata["state"] | "Assigning" | "Reconciling" {
  if (group.type === "classic") return group.state
  if (group.members.length === 0) return "Empty"
  if (group.groupEpoch > group.assignmentEpoch) return "Assigning"
  return group.members.every(({ state, epoch }) => state === "STABLE" && epoch === group.assignmentEpoch)
    ? "Stable"
    : "Reconciling"
}
