import type { Epochs } from "./epochs.ts"
import { emptyLog, type Log } from "./log.ts"

export type Acks = "all" | "1" | "0"

/** A record that a producer sent, until its offset is known for good. */
export interface Sent {
  /** The number of the request, which grows with time. */
  readonly id: number
  readonly value: string
  readonly acks: Acks
  /** Producer id, epoch and sequence number in one text. A request with the same one sends the same record again. */
  readonly sequence: string | null
  /** The least offset that it can have, since the log was already this long for good when it was sent. */
  readonly from: number
  /** Its offset, once a reader has shown it. */
  readonly offset: number | null
  /** The requests for it that wait for an answer. */
  readonly waiting: readonly number[]
  /** Whether a request for it ended without an answer, so that it may still be written. */
  readonly mayCome: boolean
  /** Whether it was acknowledged with acks=all, and its offset was not recorded. */
  readonly isPromised: boolean
}

/** A record whose producer has its answer. An old request for it can still arrive. */
export type Done = Pick<Sent, "id" | "value" | "from">

/** A record that exists and that nobody has shown. */
export interface Unseen {
  readonly offset: number
  /** The newest request that can have written it. */
  readonly by: number
}

/** What clients can know of a partition: a log whose first records stay, and whose end may be lost with a leader. */
export interface Partition {
  readonly log: Log
  /** Records below this offset stay: they were read, or acknowledged with acks=all. */
  readonly firm: number
  /** By offset. */
  readonly unseen: readonly Unseen[]
  /** By id. */
  readonly sent: readonly Sent[]
  /** Where records can be written twice: those that are no longer in `sent`, in pieces as the log is. */
  readonly done: readonly (readonly Done[])[]
  /** The newest request so far. */
  readonly newest: number
  /** How many requested deletions of the topic may still empty the log. */
  readonly deletions: number
  /**
   * Where a read of the whole log ended too early, because the broker did not let consumers read on. A follower may be
   * late, but some broker must show every record.
   */
  readonly shortRead: number | null
  /** Whether a read has shown the whole log after everything had healed. */
  readonly isReadWhole: boolean
  /** The logs of deleted topics with this name. Brokers that missed the deletion go on serving them. */
  readonly deleted: readonly Log[]
  readonly epochs: Epochs
}

export const emptyPartition: Partition = {
  log: emptyLog,
  firm: 0,
  unseen: [],
  sent: [],
  done: [],
  newest: 0,
  deletions: 0,
  shortRead: null,
  isReadWhole: false,
  deleted: [],
  epochs: [],
}

/** What a cluster promises to its clients. The defaults are those of Kafka with clean elections. */
export interface Promises {
  /** Whether records that were acknowledged with acks=all stay. */
  readonly acknowledgedStay: boolean
  /** Whether records that a consumer has read stay. */
  readonly readStay: boolean
  /** Whether each record that was sent is written at most once. */
  readonly writtenOnce: boolean
  /** Whether consumers read only records that the history shows as sent. */
  readonly onlySent: boolean
  /** Whether every offset has a record. Transactions and compaction leave gaps. */
  readonly noGaps: boolean
  /** Whether an epoch has one leader only, and the records of a log have the order of their epochs. */
  readonly oneLeader: boolean
}

export const allPromises: Promises = {
  acknowledgedStay: true,
  readStay: true,
  writtenOnce: true,
  onlySent: true,
  noGaps: true,
  oneLeader: true,
}
