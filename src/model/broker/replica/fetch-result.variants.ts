import type { Draft } from "immer"
import type { BrokerBehaviour } from "../config.ts"
import { checkSequence } from "../decisions/producer-sequence.ts"
import type { FetchMessage } from "../messages.ts"
import type { Replica, ReplicaLogEntry } from "../state.ts"
import { setHighWatermark } from "./log.ts"

type Diverging = Extract<Extract<FetchMessage, { kind: "FetchResponse" }>["result"], { diverging: unknown }>

/** Before KAFKA-18991 a follower applied a response from an earlier leader epoch if its offset fitted. */
export const appliesOutdatedResponses = ({ fetchResponseEpoch }: BrokerBehaviour): boolean =>
  fetchResponseEpoch === "ignored"

/**
 * Before KAFKA-12996 a diverging response could have the leader's log start. The follower then took its offsets like those
 * of an empty response, and failed at the log start. Null for any other response.
 */
export const treatAsEmptyResponse = ({ highWatermark, logStart }: Diverging) =>
  logStart === undefined ? null : { entry: null, highWatermark, logStart }

/** Before KAFKA-6003 a follower appended only the record that it expected next from a producer. */
export const refusesSequence = (
  behaviour: BrokerBehaviour,
  replica: Draft<Replica>,
  { producer }: ReplicaLogEntry,
): boolean =>
  producer !== undefined &&
  behaviour.followerSequence === "checked" &&
  !("append" in checkSequence(replica, producer, behaviour))

/** Whether a follower truncates in a step of its own, some time after the response, as older versions did. */
export const postponesTruncation = ({ divergingResponse, lateTruncation }: BrokerBehaviour): boolean =>
  divergingResponse === "highWatermarkFirst" || lateTruncation === "made"

/**
 * In older versions a diverging response only stores where to truncate. Some also took the leader's high watermark at
 * once (KAFKA-14704). It returns false, which tells `applyFetchResult` that the follower has no request to send yet.
 */
export function postponeTruncation(
  behaviour: BrokerBehaviour,
  replica: Draft<Replica>,
  { diverging, highWatermark }: Diverging,
): false {
  if (behaviour.divergingResponse === "highWatermarkFirst") setHighWatermark(behaviour, replica, highWatermark)
  replica.fetcher = { state: "diverged", awaiting: false, diverging }
  if (behaviour.lateTruncation === "made") replica.truncatesTo = { ...diverging }
  return false
}

/** Before KIP-279 a follower truncated to the leader's response, even if that was about an epoch that it did not have. */
export const trustsEpochEnd = ({ truncation }: BrokerBehaviour): boolean => truncation === "kip101"
