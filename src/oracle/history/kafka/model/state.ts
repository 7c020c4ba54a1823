/** What the clients must expect of a cluster. Each field is the setting of the same name. */
export interface Rules {
  readonly uncleanElection: boolean
  readonly retries: boolean
  readonly otherProducers: boolean
  readonly gaps: boolean
  readonly compaction: boolean
}

/** How an idempotent producer numbers a batch. */
export interface Numbers {
  readonly producer: string
  readonly epoch: number
  readonly sequence: number
}

/** A request to write a batch of records. */
export interface Produce {
  /** A later request has a larger id. */
  readonly id: number
  readonly values: readonly string[]
  readonly acks: "all" | "1" | "0"
  readonly numbers: Numbers | null
}

/** A request that was not rejected. */
export interface Sent extends Produce {
  /** The offset in its acknowledgement. */
  readonly offset: number | null
  /** Once it is acknowledged: the newest request at that time. */
  readonly newest: number | null
}

/** What a log has at one offset. */
export interface Entry {
  /** Null where no request of the history wrote here: the offset is a gap, or has a record of another producer. */
  readonly request: Produce | null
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
export type Log = readonly Entry[]

/** A read to the end of the newest log, after every fault. */
export interface FinalRead {
  readonly id: number
  /** The length of the log when it was sent. */
  readonly due: number
  /** How far its response went. */
  readonly end: number | null
}

/** What clients can know of a partition. */
export interface Partition {
  readonly sent: readonly Sent[]
  /** One log, and one more for each deletion of the topic or unclean election. Late brokers go on with the older ones. */
  readonly logs: readonly Log[]
  /** The log that has changed since the last response. The next response comes from it, since other changes can wait. */
  readonly changed: number | null
  /** How many deletions of the topic were requested and not refused, and how many have happened. */
  readonly deletions: { readonly requested: number; readonly done: number }
  /** The leader of each epoch that a broker has named. */
  readonly leaders: Readonly<Record<number, number>>
  readonly finalReads: readonly FinalRead[]
}

/** The next state, or undefined where the step is impossible. */
export type Next = Partition | undefined

export const emptyPartition: Partition = {
  sent: [],
  logs: [[]],
  changed: null,
  deletions: { requested: 0, done: 0 },
  leaders: {},
  finalReads: [],
}

/** The log with this number, if it may give the next response. */
export const answering = ({ logs, changed }: Partition, log: number): Log | undefined =>
  changed === null || changed === log ? logs[log] : undefined
