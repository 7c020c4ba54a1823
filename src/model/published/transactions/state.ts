import type { Draft } from "immer"
import type { Components } from "../../../engine/model.ts"
import { upTo } from "../../up-to.ts"
import type { TxnConfig } from "./config.ts"

export type TxnSpecCode =
  | "OK"
  | "NotCoordinator"
  | "ConcurrentTransactions"
  | "ProducerFenced"
  | "InvalidProducerIdMapping"
  | "InvalidTransition"

/** A client and a broker that exchange a message. */
export interface ClientAndBroker {
  readonly client: number
  readonly broker: number
}

export interface TxnSpecMessage extends ClientAndBroker {
  readonly type: `${"InitPid" | "AddPartitionsToTxn"}${"Request" | "Response"}`
  readonly code?: TxnSpecCode
  readonly pid?: number
  readonly epoch?: number
}

/** What a coordinator stores about the transactional id. */
export interface TxnSpecMetadata {
  readonly state: "Empty" | "Ongoing" | "PrepareAbort" | "CompleteAbort"
  readonly pid: number
  readonly epoch: number
  /** The epoch before the last InitPid, or -1. No action decides by it, but the specification has it. */
  readonly lastEpoch: number
}

/** An entry of the transaction log, with the response that its commit sends. */
interface Entry {
  readonly txn: TxnSpecMetadata
  readonly response: TxnSpecMessage | null
}

export interface TxnSpecBroker {
  /** The coordinator and its epoch, as far as this broker knows. */
  readonly leader: number
  readonly epoch: number
  readonly txn: TxnSpecMetadata | null
  /** The change that is in the log, but not yet committed. */
  readonly transition: TxnSpecMetadata | null
  readonly log: readonly Entry[]
  /** How many entries of the log are committed. */
  readonly hwm: number
}

export interface TxnSpecClient {
  readonly state: "Ready" | "SentInitPidRequest" | "HasPid" | "BegunTxn" | "Terminated"
  readonly coordinator: number | null
  readonly pid: number
  readonly epoch: number
  readonly lastError: TxnSpecCode | null
  /** Whether the client has added the topic partition to its transaction. */
  readonly partition: "none" | "pending" | "added"
}

/**
 * The variables of the specification, for one transactional id, one partition of the transaction log and one topic partition.
 * Fields that follow from the others are left out, such as the partitions of a transaction.
 */
export interface TxnState {
  readonly clients: Readonly<Record<number, TxnSpecClient>>
  readonly brokers: Readonly<Record<number, TxnSpecBroker>>
  /** The message on its way, by client. A client waits for each response, so there is at most one. */
  readonly messages: Readonly<Record<number, TxnSpecMessage | null>>
  /** The set of delivered messages, by client. No action reads it, but TLC tells states apart by it. */
  readonly delivered: Readonly<Record<number, readonly string[]>>
  /** The coordinator that the controller has elected, and its epoch. */
  readonly leader: number
  readonly epoch: number
  readonly pidSource: number
  readonly electionCtr: number
}

export type TxnDraft = Draft<TxnState>

export const txnComponents: Partial<Components<TxnState>> = {
  clients: "eachField",
  brokers: "eachField",
  messages: "each",
  delivered: "each",
}

export const idsOf = (record: object): readonly number[] => Object.keys(record).map(Number)

/** A broker by its id, from a state or from a draft. */
export const brokerIn = <B>({ brokers }: { readonly brokers: Readonly<Record<number, B>> }, id: number): B =>
  brokers[id] as B

/** A client by its id, from a state or from a draft. */
export const clientIn = <C>({ clients }: { readonly clients: Readonly<Record<number, C>> }, id: number): C =>
  clients[id] as C

const each = <T>(count: number, value: T): Record<number, T> => Object.fromEntries(upTo(count).map((id) => [id, value]))

/** At first broker 1 is the coordinator, and no client has a producer id. */
export const initialTxnState = ({ brokers, clients }: TxnConfig): TxnState => ({
  clients: each(clients, { state: "Ready", coordinator: null, pid: -1, epoch: -1, lastError: null, partition: "none" }),
  brokers: each(brokers, { leader: 1, epoch: 1, txn: null, transition: null, log: [], hwm: 0 }),
  messages: each(clients, null),
  delivered: each(clients, []),
  leader: 1,
  epoch: 1,
  pidSource: 0,
  electionCtr: 0,
})
