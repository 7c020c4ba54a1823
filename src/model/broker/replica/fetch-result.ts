import type { Draft } from "immer"
import { original } from "../../../engine/draft/index.ts"
import type { BrokerBehaviour, Kafka } from "../config.ts"
import type { FetchError, FetchMessage } from "../messages.ts"
import type { Replica, ReplicaFetcher } from "../state.ts"
import {
  appliesOutdatedResponses,
  postponesTruncation,
  postponeTruncation,
  refusesSequence,
  treatAsEmptyResponse,
} from "./fetch-result.variants.ts"
import { append, setHighWatermark, startLogAt } from "./log.ts"
import { type FollowerId, truncateFollower } from "./truncation.ts"

type FetchResponse = Extract<FetchMessage, { kind: "FetchResponse" }>
type Fetched = Extract<FetchResponse["result"], { entry: unknown }>

/**
 * A follower applies the leader's response to its fetch: it appends the record, or truncates where the logs diverge. It
 * ignores a response from an earlier leader epoch. Returns whether the follower has a request to send next
 * (AbstractFetcherThread.processFetchRequest).
 */
export function applyFetchResult(
  kafka: Kafka,
  replica: Draft<Replica>,
  id: FollowerId,
  { leaderEpoch, result }: Pick<FetchResponse, "leaderEpoch" | "result">,
): boolean {
  const { behaviour } = kafka
  const isOutdated = leaderEpoch !== null && leaderEpoch !== replica.leaderEpoch
  if (!replica.fetcher || (isOutdated && !appliesOutdatedResponses(behaviour))) return false
  replica.fetcher.awaiting = false
  if ("entry" in result) return applyRecord(behaviour, replica, result)
  if ("error" in result) return applyError(replica.fetcher, result.error, isOutdated)
  // The response says that the logs diverge. The next two cases are old releases, which did not truncate at once.
  const empty = treatAsEmptyResponse(result)
  if (empty !== null) return applyRecord(behaviour, replica, empty)
  if (postponesTruncation(behaviour)) return postponeTruncation(behaviour, replica, result)
  truncateFollower(kafka, replica, id, { reason: "epochEnd", leaderEpochEnd: result.diverging })
  return true
}

/**
 * Appends the batch, and takes the leader's high watermark and log start. A log rejects a start above its high
 * watermark, and then the fetcher fails (ReplicaFetcherThread.processPartitionData). `entry` is the batch's first
 * record and `more` has the rest. `gap` has placeholders for the offsets before it that compaction has freed. Returns
 * false if the fetcher has failed.
 */
function applyRecord(
  behaviour: BrokerBehaviour,
  replica: Draft<Replica>,
  { gap, entry, more = [], highWatermark, logStart }: Fetched,
): boolean {
  if (entry !== null && refusesSequence(behaviour, replica, entry)) return fail(replica)
  if (gap) for (const one of gap) replica.log.push(one)
  if (entry !== null) append(replica, entry)
  // The rest of a batch has the same epoch. An entry never changes, so replicas can share it.
  for (const one of more) replica.log.push(original(one))
  setHighWatermark(behaviour, replica, highWatermark)
  if (logStart > replica.highWatermark) return fail(replica)
  startLogAt(behaviour, replica, logStart)
  return true
}

function fail({ fetcher }: Draft<Replica>): false {
  if (fetcher) fetcher.state = "failed"
  return false
}

/**
 * Returns whether the follower sends its next request at once, which it does only to ask for the leader's log range.
 * After other errors, `RetryFetch` sends the request again later, unless the follower is fenced.
 */
function applyError(fetcher: Draft<ReplicaFetcher>, error: FetchError, isOutdated: boolean): boolean {
  if (error === "FENCED_LEADER_EPOCH" && !isOutdated) fetcher.state = "fenced"
  if (error === "OFFSET_OUT_OF_RANGE") fetcher.state = "outOfRange"
  return error === "OFFSET_OUT_OF_RANGE"
}
