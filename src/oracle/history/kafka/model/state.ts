// The state of the reference model of a partition (partition.ts). It has only what clients can know, so there are no
// brokers or replicas: a record is either committed in a log, or not written yet.

/** What the clients must expect of a cluster. Each field is the setting of the same name. */
export interface VisiblePartitionRules {
  readonly uncleanElection: boolean
  readonly retries: boolean
  readonly otherProducers: boolean
  readonly gaps: boolean
  readonly compaction: boolean
}

/** How an idempotent producer numbers a batch. */
export interface VisibleBatchNumbers {
  readonly producer: string
  readonly epoch: number
  readonly sequence: number
}

/** A request to write a batch of records. */
export interface VisibleProduce {
  /** A later request has a larger id. */
  readonly id: number
  readonly values: readonly string[]
  readonly acks: "all" | "1" | "0"
  readonly numbers: VisibleBatchNumbers | null
}

/** A request that was not rejected. */
export interface AcceptedProduce extends VisibleProduce {
  /** The offset in its acknowledgement. */
  readonly offset: number | null
  /** Once it is acknowledged: the newest request at that time. */
  readonly newest: number | null
}

/** What a log has at one offset. */
export interface VisibleLogEntry {
  /** Null where no request of the history wrote here: the offset is a gap, or has a record of another producer. */
  readonly request: VisibleProduce | null
  /** The place of the record in its batch, from 0. */
  readonly place: number
  /** Null until a reader shows what another producer wrote. */
  readonly value: string | null
  /** Whether a reader found no record here. */
  readonly isGap: boolean
  /** The leader epoch, once a reader has shown it. */
  readonly epoch: number | null
}

/** The committed records, by offset. A record that only a leader has is not yet written, as far as clients can tell. */
export type VisibleLog = readonly VisibleLogEntry[]

/** A read to the end of the newest log, after every fault. */
export interface VisibleFinalRead {
  readonly id: number
  /** The length of the log when it was sent. */
  readonly due: number
  /** How far its response went. */
  readonly end: number | null
}

/** What clients can know of a partition. */
export interface VisiblePartition {
  readonly sent: readonly AcceptedProduce[]
  /** One log, and one more for each deletion of the topic or unclean election. Late brokers go on with the older ones. */
  readonly logs: readonly VisibleLog[]
  /** The log that has changed since the last response. The next response comes from it, since other changes can wait. */
  readonly changed: number | null
  /** How many deletions of the topic were requested and not refused, and how many have happened. */
  readonly deletions: { readonly requested: number; readonly done: number }
  /** The leader of each epoch that a broker has named. */
  readonly leaders: Readonly<Record<number, number>>
  readonly finalReads: readonly VisibleFinalRead[]
}

/** The next state, or undefined where the step is impossible. */
export type NextVisiblePartition = VisiblePartition | undefined

export const emptyPartition: VisiblePartition = {
  sent: [],
  logs: [[]],
  changed: null,
  deletions: { requested: 0, done: 0 },
  leaders: {},
  finalReads: [],
}

/** The log with this number, if it may give the next response. */
export const respondingLog = ({ logs, changed }: VisiblePartition, log: number): VisibleLog | undefined =>
  changed === null || changed === log ? logs[log] : undefined
