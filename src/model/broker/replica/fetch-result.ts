import type { Draft } from "immer"
import type { Behaviour } from "../config.ts"
import { truncationPoint } from "../decisions/leader-epochs.ts"
import { checkSequence } from "../decisions/producer-sequence.ts"
import type { EpochEnd, FetchError, FetchMessage } from "../messages.ts"
import type { Entry, Replica } from "../state.ts"
import { append, epochEnd, logEnd, setHighWatermark, startLogAt, truncate } from "./log.ts"

type FetchResponse = Extract<FetchMessage, { kind: "FetchResponse" }>
type Fetched = Extract<FetchResponse["result"], { entry: unknown }>
type Diverging = Extract<FetchResponse["result"], { diverging: unknown }>

/**
 * Applies the leader's response to the fetch that a follower waits for. Returns whether the follower has a request to
 * send next (AbstractFetcherThread.processFetchRequest).
 */
export function applyFetchResult(
  behaviour: Behaviour,
  replica: Draft<Replica>,
  { leaderEpoch, result }: Pick<FetchResponse, "leaderEpoch" | "result">,
): boolean {
  const isOutdated = leaderEpoch !== null && leaderEpoch !== replica.leaderEpoch
  if (!replica.fetcher || (isOutdated && behaviour.fetchResponseEpoch === "compared")) return false
  replica.fetcher.awaiting = false
  if ("entry" in result) return applyRecord(behaviour, replica, result)
  if ("error" in result) return applyError(replica, result.error, isOutdated)
  // KAFKA-12996: the follower takes the offsets before it truncates, and fails at the log start.
  if (result.logStart !== undefined)
    return applyRecord(behaviour, replica, {
      entry: null,
      highWatermark: result.highWatermark,
      logStart: result.logStart,
    })
  if (postponesTruncation(behaviour)) return postponeTruncation(behaviour, replica, result)
  truncateByEpochEnd(behaviour, replica, result.diverging)
  return true
}

/**
 * Appends the record, and takes the leader's high watermark and log start. A log refuses a start above its high
 * watermark, and then the fetcher fails (ReplicaFetcherThread.processPartitionData).
 */
function applyRecord(
  behaviour: Behaviour,
  replica: Draft<Replica>,
  { entry, highWatermark, logStart }: Fetched,
): boolean {
  if (entry !== null && refusesSequence(behaviour, replica, entry)) return fail(replica)
  if (entry !== null) append(replica, entry)
  setHighWatermark(behaviour, replica, highWatermark)
  if (logStart > replica.highWatermark) return fail(replica)
  startLogAt(behaviour, replica, logStart)
  return true
}

/** Before KAFKA-6003 a follower appended only the record that it expected next from a producer. */
const refusesSequence = (behaviour: Behaviour, replica: Draft<Replica>, { producer }: Entry): boolean =>
  producer !== undefined &&
  behaviour.followerSequence === "checked" &&
  !("append" in checkSequence(replica, producer, behaviour))

function fail({ fetcher }: Draft<Replica>): false {
  if (fetcher) fetcher.state = "failed"
  return false
}

/** Requests that other errors refuse are sent again later, by `RetryFetch`. */
function applyError({ fetcher }: Draft<Replica>, error: FetchError, isOutdated: boolean): boolean {
  if (!fetcher) return false
  if (error === "FENCED_LEADER_EPOCH" && !isOutdated) fetcher.state = "fenced"
  if (error === "OFFSET_OUT_OF_RANGE") fetcher.state = "outOfRange"
  return error === "OFFSET_OUT_OF_RANGE"
}

/** Whether a follower truncates in a step of its own, some time after the response, as older versions did. */
export const postponesTruncation = ({ divergingResponse, lateTruncation }: Behaviour): boolean =>
  divergingResponse === "highWatermarkFirst" || lateTruncation === "made"

/**
 * In older versions a diverging response only stores where to truncate. Some also took the leader's high watermark at
 * once (KAFKA-14704).
 */
function postponeTruncation(
  behaviour: Behaviour,
  replica: Draft<Replica>,
  { diverging, highWatermark }: Diverging,
): false {
  if (behaviour.divergingResponse === "highWatermarkFirst") setHighWatermark(behaviour, replica, highWatermark)
  replica.fetcher = { state: "diverged", awaiting: false, diverging }
  if (behaviour.lateTruncation === "made") replica.truncatesTo = { ...diverging }
  return false
}

/**
 * Truncates a follower to where its log starts to differ from the leader's, given where an epoch ends at the leader. If
 * the leader does not know the epoch, the follower truncates to its high watermark. Returns whether the follower can
 * fetch now; if not, it must first ask about an earlier epoch.
 */
export function truncateByEpochEnd(behaviour: Behaviour, replica: Draft<Replica>, end: EpochEnd | null): boolean {
  if (behaviour.truncation === "none") return true
  if (end === null) {
    truncate(behaviour, replica, replica.highWatermark)
    return true
  }
  if (behaviour.truncation === "kip101") {
    truncate(behaviour, replica, end.endOffset)
    return true
  }
  const own = { end: epochEnd(behaviour, replica, end.epoch), logEnd: logEnd(replica) }
  const { offset, complete } = truncationPoint(own, end)
  truncate(behaviour, replica, offset)
  return complete
}
