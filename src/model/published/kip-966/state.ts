import type { Draft } from "immer"
import type { Components } from "../../../engine/model.ts"
import { memoizeOne } from "../../memoized.ts"
import { upTo } from "../../up-to.ts"
import type { Kip966AlterPartitionRequest, Kip966Message } from "./messages.ts"

export type Kip966BrokerId = number

/** A set of brokers, in order of their ids. */
export type BrokerSet = readonly Kip966BrokerId[]

/** The partition as the controller has it. Every change is also a record of the metadata log. */
export interface Kip966Partition {
  readonly replicas: BrokerSet
  readonly isr: BrokerSet
  /** The eligible leader replicas: not in sync, but with all committed records. */
  readonly elr: BrokerSet
  /** Replicas that have left the ELR since the ISR was last large enough. */
  readonly lastKnownElr: BrokerSet
  readonly leader: Kip966BrokerId | null
  readonly leaderEpoch: number
  readonly partitionEpoch: number
  readonly adding: BrokerSet
  readonly removing: BrokerSet
}

/** What the controller stores about a broker. An epoch of 0 stands for none. */
interface Registration {
  readonly brokerEpoch: number
  readonly incarnationId: number
}

/** The partition as a replica knows it. */
export interface ReplicaMetadata {
  readonly replicas: BrokerSet
  readonly isr: BrokerSet
  /** The ISR and the members that the leader has requested for it. */
  readonly maximalIsr: BrokerSet
  readonly leader: Kip966BrokerId | null
  readonly leaderEpoch: number
  readonly partitionEpoch: number
}

/** A value that a leader has written, at an offset that starts from 1. */
export interface LogRecord {
  readonly epoch: number
  readonly offset: number
  readonly value: string
}

/** How a broker fetches from one other broker. The partition is null if it does not fetch it from there. */
export interface Kip966Fetcher {
  readonly partition: {
    readonly fetchOffset: number
    readonly lastFetchedEpoch: number
    readonly delayed: boolean
  } | null
  readonly pendingResponse: boolean
}

/** What a leader knows of a follower. The log end is null before its first fetch request. */
export interface FollowerState {
  readonly leo: number | null
  readonly brokerEpoch: number
}

/** A broker and its replica. Only followers use `fetchers`, and only leaders use the fields after it. */
export interface Kip966Broker {
  readonly status: "STARTING" | "RUNNING" | "OFFLINE_CLEAN" | "OFFLINE_DIRTY"
  /** The last epoch that it has received. It is 0 after an unclean stop. */
  readonly brokerEpoch: number
  readonly incarnationId: number
  readonly registered: boolean
  /** How much of the controller's log it has read. */
  readonly metadataLog: readonly Kip966Partition[]
  readonly metadata: ReplicaMetadata
  /** Its role for the partition, or null if it has none. */
  readonly partitionStatus: "Leader" | "Follower" | null
  readonly log: readonly LogRecord[]
  /** The high watermark: the offset after the last record that it knows to be committed. */
  readonly hwm: number
  readonly fetchers: Readonly<Record<Kip966BrokerId, Kip966Fetcher>>
  /** Where its log ended when it began to lead. */
  readonly leso: number | null
  readonly replicaState: Readonly<Record<Kip966BrokerId, FollowerState>>
  /** The request for another ISR that it waits for, and the partition epoch that this would bring. */
  readonly pendingAp: { readonly epoch: number; readonly request: Kip966AlterPartitionRequest | null }
  /** The first offset that it has written since it began to lead. Producers wait for responses from there on. */
  readonly firstWritten: number | null
}

/** How often limited things have happened, and the next incarnation id and the last broker epoch. */
export interface Kip966Counters {
  readonly incarnation: number
  readonly brokerEpoch: number
  readonly noDataLossShutdown: number
  readonly dataLossShutdown: number
  readonly fenceBroker: number
  readonly leaderShrinkIsr: number
  readonly reassignment: number
}

/** What clients have seen. TLC counts all of this as part of the state. */
export interface Kip966ClientHistory {
  readonly sent: readonly string[]
  readonly acked: readonly string[]
  readonly refused: readonly string[]
  /** The highest high watermark that any leader has had. */
  readonly trueHwm: number
  readonly consumed: readonly LogRecord[]
}

/** A partition, its brokers and the controller, in the published specification of KIP-966. */
export interface Kip966State {
  readonly partition: Kip966Partition
  readonly metadataLog: readonly Kip966Partition[]
  readonly unfenced: BrokerSet
  readonly registrations: Readonly<Record<Kip966BrokerId, Registration>>
  readonly brokers: Readonly<Record<Kip966BrokerId, Kip966Broker>>
  /** The messages on their way by channel, in order of their text. */
  readonly messages: Readonly<Record<string, readonly Kip966Message[]>>
  /** The names of all messages that were received or lost. */
  readonly discarded: Readonly<Record<string, true>>
  readonly counters: Kip966Counters
  readonly seen: Kip966ClientHistory
}

export type Kip966Draft = Draft<Kip966State>

export const kip966Components: Components<Kip966State> = {
  partition: "one",
  metadataLog: "one",
  unfenced: "one",
  registrations: "each",
  brokers: "eachField",
  messages: "each",
  discarded: "each",
  counters: "each",
  seen: "each",
}

const idsUpTo = memoizeOne(upTo)

export const brokerIds = ({ brokers }: { readonly brokers: number }): BrokerSet => idsUpTo(brokers)

/** A broker by its id, from a state or from a draft. */
export const brokerIn = <B>(
  { brokers }: { readonly brokers: Readonly<Record<Kip966BrokerId, B>> },
  id: Kip966BrokerId,
): B => brokers[id] as B

/** Where a log ends: the offset of the next record. */
export const leoOf = ({ log }: { readonly log: readonly unknown[] }): number => log.length + 1
