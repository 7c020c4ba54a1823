import type { Draft } from "immer"
import type { Action, Visible } from "../../engine/model.ts"
import type { Where } from "../../engine/property.ts"
import type { BrokerId, PartitionName, TopicName } from "../broker/ids.ts"
import type { Budgets } from "../budgets.ts"
import type { TimelinePart } from "../timeline-parts.ts"
import type { GroupsConfig } from "./config.ts"
import type { GroupMetadata, OffsetsByPartition } from "./coordinator/group.ts"
import { entryOf, type GroupEntry, type GroupRecord, type GroupsById } from "./coordinator/records.ts"
import type { GroupRequest, GroupResponse } from "./coordinator/requests.ts"
import type { WaitingDecision } from "./coordinator/runtime.ts"

/** The one group of a scenario. */
export const groupId = "app"

/** What the application's thread does, in order. The first task is in flight. */
export type ConsumerTask =
  | { readonly does: "process" | "collected"; readonly partition: PartitionName; readonly offset: number }
  | {
      readonly does: "assigned" | "revoked" | "lost" | "commit" | "acknowledge"
      readonly partitions: readonly PartitionName[]
    }
  | { readonly does: "awaitCommit" | "prepareJoin" | "join" | "leave" }

export interface GroupConsumer {
  readonly status: "new" | "running" | "paused" | "closed" | "crashed" | "failed"
  readonly topics: readonly TopicName[]
  readonly phase: "unjoined" | "joining" | "syncing" | "stable"
  readonly memberId: string
  /** Its generation or member epoch. −1 if it has none. */
  readonly epoch: number
  /** Its partitions, from the start of their assigned callback to the end of revoked or lost. */
  readonly owned: readonly PartitionName[]
  readonly positions: OffsetsByPartition
  /** The partitions whose position has moved since their last commit. */
  readonly uncommitted: readonly PartitionName[]
  readonly tasks: readonly ConsumerTask[]
  /** Whether the present task has outlasted max.poll.interval.ms. */
  readonly isOverdue: boolean
  /** An assignment that it has received, and not begun to apply. */
  readonly received: readonly PartitionName[] | null
  /** The last assignment that it has applied, and in a classic group its generation. Only some rules need them. */
  readonly applied: readonly PartitionName[] | null
  readonly appliedIn: number
  /** The topics that it has last sent. */
  readonly sentTopics: readonly TopicName[]
  /** Classic: it must join, and whether it has given up its partitions for that. */
  readonly rejoinNeeded: boolean
  readonly isPrepared: boolean
  /** Classic: the partitions that it has assigned as the leader. */
  readonly watched: readonly PartitionName[]
  /** KIP-848: what the next heartbeat must have. */
  readonly owes: "nothing" | "partitions" | "everything"
}

export interface GroupCall {
  readonly request: GroupRequest
  readonly response: GroupResponse | "sent" | "held"
}

/** A consumer's connection to the coordinator. A broker reads the next request only after it has answered the last one. */
export interface CoordinatorConnection {
  /** Rises when the connection is replaced, so that responses to the old one reach nobody. */
  readonly number: number
  /** Null until a coordinator has read a request. */
  readonly broker: BrokerId | null
  readonly calls: readonly GroupCall[]
  /** A request of an earlier connection that is still on its way. */
  readonly late: GroupRequest | null
  /** How many member ids were made for this consumer. */
  readonly ids: number
}

export interface GroupCoordinator {
  readonly leaderEpoch: number
  readonly groups: GroupsById
  readonly waiting: readonly WaitingDecision[]
}

/** What only properties and timelines read. */
export interface ConsumerGroupHistory {
  /** The first time that each of these happened without a cause of its own (causes.ts). */
  readonly incidents: Readonly<Partial<Record<GroupIncident, Where>>>
  /** Consumers that the group has gone on without, and that have neither joined afresh nor recovered since. */
  readonly evicted: readonly string[]
  /** Consumers whose membership a fault has ended or changed, until they agree with the coordinator again (faults.ts). */
  readonly displaced: readonly string[]
  /** KIP-848 consumers that have lost a response with a new epoch, until the next response arrives. */
  readonly missedEpoch: readonly string[]
  /** Member ids that a fault may have left in the group without a process. */
  readonly orphanedIds: readonly string[]
  /** Whether group.max.size has removed a member in the present join phase. */
  readonly isJoinPhaseFull: boolean
  /** By consumer: how many member ids it had got when its last process without a leave request ended. */
  readonly formerIds: Readonly<Record<string, number>>
  /** Fatal errors that have a cause: the last one sent to each consumer, and those that consumers have failed with. */
  readonly refusals: Readonly<Record<string, string>>
  readonly expectedErrors: readonly string[]
  /** Records, as `orders-0@1`: those that were processed, and those whose slow handler cost a consumer its place. */
  readonly processed: readonly string[]
  readonly overran: readonly string[]
  /** For each partition: the group's first position, the offset that the coordinator must keep, and the lowest that a commit has lowered it to. */
  readonly firstPositions: OffsetsByPartition
  readonly acknowledgedOffsets: OffsetsByPartition
  readonly fallenOffsets: OffsetsByPartition
  /** By consumer: the lower offsets that have replaced its commit while the response was on its way. */
  readonly overtaken: Readonly<Record<string, OffsetsByPartition>>
  /** The highest position in each partition that a consumer could not commit, until a commit covers it. */
  readonly unsavedOffsets: OffsetsByPartition
  /** The records below those positions that were processed again, so that another repeat needs a new cause. */
  readonly repeated: readonly { readonly partition: PartitionName; readonly offset: number }[]
  /** The last holder of each partition in the committed records. */
  readonly holders: Readonly<
    Record<PartitionName, { readonly holder: string; readonly epoch: number; readonly type: GroupMetadata["type"] }>
  >
}

export type GroupIncident =
  | "foreignCommit"
  | "foreignRecord"
  | "sharedEpoch"
  | "unsubscribed"
  | "blindReset"
  | "repeat"
  | "needlessRepeat"
  | "dropped"
  | "fatal"
  | "timeout"
  | "secondOverrun"

export interface GroupModelState {
  /** The end of each partition that the group can read. */
  readonly ends: OffsetsByPartition
  readonly consumers: Readonly<Record<string, GroupConsumer>>
  readonly connections: Readonly<Record<string, CoordinatorConnection>>
  readonly groupCoordinators: Readonly<Record<BrokerId, GroupCoordinator | null>>
  readonly budgets: Budgets
  readonly history: ConsumerGroupHistory
}

export type GroupView = Visible<GroupModelState>

/** All that a coordinator needs of `__consumer_offsets`. */
export interface OffsetsLog {
  readonly brokers: readonly BrokerId[]
  /** Null unless the broker treats itself as the leader. */
  leaderEpoch(state: GroupView, broker: BrokerId): number | null
  /** Whether no later leader has been chosen. No broker knows that: it is for properties. */
  isLatest(state: GroupView, broker: BrokerId): boolean
  takesWrites(state: GroupView, broker: BrokerId): boolean
  isCommitted(state: GroupView, broker: BrokerId, end: number): boolean
  load(state: GroupView, broker: BrokerId): GroupsById
  /** Returns the end of the log. */
  append(draft: Draft<GroupModelState>, broker: BrokerId, records: readonly GroupRecord[]): number
  /** Shows the history the records before `end`. A log that commits each record in a step of its own does that there instead. */
  noteCommittedUpTo?(draft: Draft<GroupModelState>, broker: BrokerId, end: number): void
}

export interface GroupSetup {
  readonly config: GroupsConfig
  readonly log: OffsetsLog
  /** Of the consumers, sorted. */
  readonly names: readonly string[]
  /** Whether the consumers wait for pending offsets. Only transactions make any. */
  readonly requireStable?: boolean
}

export const idleConsumer = (status: GroupConsumer["status"]): GroupConsumer => ({
  status,
  topics: [],
  phase: "unjoined",
  memberId: "",
  epoch: -1,
  owned: [],
  positions: {},
  uncommitted: [],
  tasks: [],
  isOverdue: false,
  received: null,
  applied: null,
  appliedIn: -1,
  sentTopics: [],
  rejoinNeeded: false,
  isPrepared: false,
  watched: [],
  owes: "nothing",
})

export const noGroupHistory: ConsumerGroupHistory = {
  incidents: {},
  evicted: [],
  displaced: [],
  missedEpoch: [],
  orphanedIds: [],
  isJoinPhaseFull: false,
  formerIds: {},
  refusals: {},
  expectedErrors: [],
  processed: [],
  overran: [],
  firstPositions: {},
  acknowledgedOffsets: {},
  fallenOffsets: {},
  overtaken: {},
  unsavedOffsets: {},
  repeated: [],
  holders: {},
}

export const groupAt = (state: GroupView, broker: BrokerId): GroupEntry =>
  entryOf(state.groupCoordinators[broker]?.groups ?? {}, groupId)

/** The group at the latest coordinator. Undefined until that one has loaded its log. */
export function latestGroup({ log }: GroupSetup, state: GroupView): GroupEntry | undefined {
  const broker = log.brokers.find((one) => state.groupCoordinators[one] && log.isLatest(state, one))
  return broker === undefined ? undefined : groupAt(state, broker)
}

/** Member ids look like `a.2`: the second one of consumer a. So do connection ids. */
export const consumerOf = (id: string): string => id.slice(0, id.lastIndexOf("."))

export const without = <T>(all: readonly T[], some: readonly T[]): T[] => all.filter((one) => !some.includes(one))
export const union = (all: readonly string[], more: readonly string[]): string[] =>
  [...all, ...without(more, all)].sort()

/** What keeps `__consumer_offsets`: its part of the state, its actions, and their descriptions. */
export interface OffsetsStorage {
  readonly initial: object
  readonly components: object
  readonly actions: readonly Action<GroupModelState>[]
  readonly story?: TimelinePart<GroupModelState>
}
