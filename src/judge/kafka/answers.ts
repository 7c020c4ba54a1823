import type { Line } from "../read/line.ts"
import type { KafkaEvent } from "./events.ts"

/**
 * Errors that do not say whether a record was written. With acks=all the leader appends first and waits then. If it loses
 * its leadership meanwhile, it answers NOT_LEADER_OR_FOLLOWER for a record that is in its log and may stay.
 */
const sayNothing = {
  always: [
    "REQUEST_TIMED_OUT",
    "NETWORK_EXCEPTION",
    "UNKNOWN_SERVER_ERROR",
    "KAFKA_STORAGE_ERROR",
    "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
  ],
  withAcksAll: [
    "NOT_LEADER_OR_FOLLOWER",
    "NOT_LEADER_FOR_PARTITION",
    "UNKNOWN_TOPIC_OR_PARTITION",
    "UNKNOWN_TOPIC_ID",
    "INCONSISTENT_TOPIC_ID",
    "LEADER_NOT_AVAILABLE",
  ],
} as const

/** What an answer says of the record that was sent. */
export type Fate = "written" | "not written" | "unknown"

export function fateOf({ event, request }: Line<KafkaEvent>): Fate {
  // Many clients add a sentence after the name.
  const error = event.error?.toUpperCase().replace(/:.*/s, "") ?? ""
  if (event.type === "ok" || error === "DUPLICATE_SEQUENCE_NUMBER") return "written"
  const isOpen =
    event.type === "info" ||
    sayNothing.always.some((one) => one === error) ||
    (request?.event.acks === "all" && sayNothing.withAcksAll.some((one) => one === error))
  return isOpen ? "unknown" : "not written"
}
