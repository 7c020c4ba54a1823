// Decides from a response whether a write happened. A failure alone does not tell: after a timeout, for example, the
// record may be in the log. Both the checker and the reference model use this.

import type { HistoryLine } from "../read/line.ts"
import { classifyError } from "./errors/meaning.ts"
import type { KafkaEvent } from "./events.ts"

/** What a response says of the record that was sent, or of the deletion of a topic. */
export type RecordedWriteOutcome = "written" | "not written" | "unknown"

/** An error that is not known says nothing, even where the history calls it `fail`. */
export function classifyWrite({ event, request }: HistoryLine<KafkaEvent>): RecordedWriteOutcome {
  if (event.type === "ok") return "written"
  // `refused` means that the request had no effect, `duplicate` that the log already has the batch, and `moved` that the
  // server is not the leader, controller or coordinator.
  const meaning = event.error ? classifyError(event.error) : "refused"
  if (meaning === "duplicate") return "written"
  const isRefused = meaning === "refused" || (meaning === "moved" && isAnsweredAtOnce(request?.event))
  return isRefused && event.type !== "info" ? "not written" : "unknown"
}

/** Whether the text names an error of Kafka or of a common client. */
export const isKnownError = (text: string): boolean => classifyError(text) !== undefined

/**
 * With acks=all the leader appends first and waits then. If it loses its leadership meanwhile, it answers
 * NOT_LEADER_OR_FOLLOWER for a record that is in its log and may stay. Controllers and coordinators do the same.
 */
const isAnsweredAtOnce = (request: KafkaEvent | undefined): boolean => request?.acks === "1" || request?.acks === "0"
