import type { EventsByKind, FaultEventData, LifecycleEventData, StampedEvent } from "../core/events.ts"
import type { FaultKind, PlannedFault } from "../types.ts"

/*
 * The events that a run on Kafka records. Everything in this folder is a pure function of these events and the options.
 */

/** A record, a row or a log line. Binary data has one character for each byte. */
export interface RecordContent {
  readonly key: string | null
  readonly value: string | null
  readonly headers?: readonly (readonly [string, string | null])[]
}

export interface RecordLocation {
  /** Such as `orders-0`. */
  readonly partition: string
  readonly offset: number
  readonly broker?: number | undefined
}

/** A field and its value, by which an output may refer to an input. */
export type IdCandidate = readonly [field: string, text: string]

/** The sinks that are not topics. A topic name has no spaces. */
export const sinks = { results: "the results", log: "the log", reports: "the reports" } as const
export const isTopic = (sink: string): boolean => !sink.includes(" ")

/** Why a run was ended. `drained`: the application has consumed its inputs and is quiet, but outputs may be missing. */
export type RunEndReason =
  | "caught-up"
  | "drained"
  | "exited"
  | "crashed"
  | "crash-loop"
  | "repeating"
  | "stalled"
  | "never-started"
  | "unobservable"
  | "stopped"

/** The offsets from `from` to below `to`. */
interface Offsets {
  readonly instance: string
  readonly broker: number
  readonly partition: string
  readonly from: number
  readonly to: number
}

export interface KafkaEventData extends LifecycleEventData, FaultEventData<PlannedFault> {
  /** Recorded when it is offered, and again with the outcome. An HTTP request has neither topic nor place. */
  input: {
    id: string
    topic?: string
    key: string | null
    names: readonly IdCandidate[]
    outcome: "offered" | "accepted" | "rejected" | "unknown"
    place?: RecordLocation
    message?: string
  }
  /** No more inputs come. */
  inputEnded: { isCutShort?: boolean }
  /**
   * A record, row or log line has appeared in a sink. `slot` identifies it within that sink. `claims` is the input's
   * id, if the application or the option `match` has stated it.
   */
  output: RecordContent & {
    sink: string
    slot: string
    place?: RecordLocation
    by?: string | undefined
    claims?: string | undefined
  }
  /** An output is lost. Compaction and DeleteRecords lose none. */
  removal: { sink: string; slot: string }
  /** A producer has given up a transaction with these outputs. */
  abort: { instance: string; outputs: readonly (RecordContent & { sink: string })[] }
  /** Compaction has removed an input before its offset was committed, so the application may never get it. */
  cleaned: { id: string; key: string | null }
  report: { what: "sent" | "acknowledged" | "failed"; id: string; instance: string }
  /** A fault makes the application's call of `work` slow, or fail. */
  work: { id: string; instance: string; fault: FaultKind }
  /**
   * The application does something for the first time, such as reading the topic `name`. With `trigger`, it sends the
   * request `name`. With `lacks`, it asks for a missing topic. With `calls`, it calls `work` or a dependency.
   */
  use: { how: "trigger" | "reads" | "writes" | "commits" | "lacks" | "calls"; name: string }
  /** The first write to a topic with these settings. `acks` is -1 for all. */
  producer: { topic: string; acks: number; isIdempotent: boolean; isTransactional: boolean }
  fetch: Offsets
  /** A request for the latest offset, which is `to`. */
  latest: Offsets
  commit: Offsets
  error: { instance: string; broker: number; api: string; error: string }
  /** All faults are over. */
  faultsEnded: object
  /** An instance has begun to read its input. With `isPolling`, it has only asked for the end offsets so far. */
  atWork: { instance: string; isPolling: boolean }
  /**
   * Once a second, while a coordinator's timeout may hold the application up. It began at `since`, and is `seconds`
   * long.
   */
  waiting: { isTransaction: boolean; since: number; seconds: number; timeout: string }
  /** An application without commits was restarted, to see whether it reads the missing input `id` again. */
  probe: { id: string }
  end: { ending: RunEndReason }
  /** After its end, the run has waited up to this long for commits that seemed to have stopped. See `commits.ts`. */
  commitWait: { seconds: number }
}

export type KafkaEventKind = keyof KafkaEventData

export type KafkaRunEvent<Kind extends KafkaEventKind> = StampedEvent<KafkaEventData[Kind]>
export type KafkaRunEvents = EventsByKind<KafkaEventData>

/** An output with the ids of its inputs. It has none if nobody sent it. */
export interface MatchedOutput {
  readonly output: KafkaRunEvent<"output">
  readonly ids: readonly string[]
}

export const noEvents = (): { [Kind in KafkaEventKind]: KafkaRunEvent<Kind>[] } => ({
  input: [],
  inputEnded: [],
  output: [],
  removal: [],
  abort: [],
  cleaned: [],
  report: [],
  work: [],
  use: [],
  producer: [],
  fetch: [],
  latest: [],
  commit: [],
  error: [],
  start: [],
  up: [],
  exit: [],
  fault: [],
  recovery: [],
  skip: [],
  faultsEnded: [],
  waiting: [],
  probe: [],
  atWork: [],
  lag: [],
  saturation: [],
  ready: [],
  note: [],
  harnessError: [],
  end: [],
  commitWait: [],
})

export const listUsed = ({ use }: KafkaRunEvents, how: KafkaEventData["use"]["how"]): readonly string[] =>
  use.filter((one) => one.how === how).map(({ name }) => name)

export const findCrashes = ({ exit }: KafkaRunEvents): readonly KafkaRunEvent<"exit">[] =>
  exit.filter(({ isRequested, error }) => !isRequested && error !== undefined)

/** The instances that are running, or were when the run was ended. */
export function findRunningInstances({ start, exit, end: [end] }: KafkaRunEvents): readonly KafkaRunEvent<"start">[] {
  const ended = new Set(exit.filter(({ number }) => !end || number < end.number).map(({ instance }) => instance))
  return start.filter(({ instance }) => !ended.has(instance))
}
