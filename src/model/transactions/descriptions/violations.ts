import type { Where } from "../../../engine/index.ts"
import { fillTemplate, joinWithAnd } from "../../timeline-parts.ts"
import { groupViolationTemplates } from "./group.ts"

/** Sentences for `where`, by the name of the property and its `what`, or by the name alone. */
const violationTemplates: Readonly<Record<string, string>> = {
  "one-outcome": "Consumers can read t{transaction} in {visibleIn}, but it is aborted in {abortedIn}.",
  "only-committed-is-visible":
    "Consumers can read t{transaction} at offset {offset} of {partition}, although its application has not asked to commit it.",
  "commits-survive: aborted": "The commit of t{transaction} has succeeded, but its record in {partition} is aborted.",
  "commits-survive: missing": "The commit of t{transaction} has succeeded, but {partition} lacks a record of it.",
  "commits-become-visible":
    "The commit of t{transaction} has succeeded. Of its records {sent} for {partition}, consumers get {read}.",
  "replaced-coordinators-are-fenced":
    "{partition} has a marker of coordinator epoch {coordinatorEpoch} after one of epoch {before}.",
  "decisions-stand":
    "{partition} has the {marker} marker of a transaction that the coordinator has decided to {decided}.",
  "open-transactions-are-listed":
    "t{transaction} is open at offset {offset} of {partition}, but the coordinator's log does not list that partition.",
  "successors-fence":
    "The coordinator has accepted a commit of producer {producer}, although a later producer has its transactional id.",
  "the-fenced-do-no-harm":
    "The coordinator has written {status} for the {request} of producer {producer}, although a later producer has its transactional id.",
  "one-instance-per-epoch":
    "Producers {producers} have both been given epoch {producerEpoch} of producer id {producerId}.",
  "no-illegal-transition":
    "The coordinator tries to change {id} from {from} to {to} with epoch {producerEpoch}, and fails with an exception.",
  "producers-fail-for-a-reason":
    "Producer {producer} gets {error}, although no later producer competes for its transactional id, and no fault explains that.",
  "producers-fail-for-a-reason: wrong reason":
    "Producer {producer} has an old epoch, but gets {error}. Kafka Streams recovers from INVALID_PRODUCER_EPOCH, and not from this error.",
  "stable-reads: beyond the high watermark":
    "The last stable offset of {partition} is {offset}, beyond the high watermark.",
  "stable-reads: fallen": "The last stable offset of {partition} falls to {offset}.",
  "stable-reads: taken back":
    "Consumers could read offset {offset} of {partition}, which is not a record of a committed transaction.",
  "transactions-end: no coordinator": "No coordinator has loaded its log.",
  "transactions-end: an unfinished id":
    "The transactional id {id} stays in {status}, so no new producer can start with it.",
  "transactions-end: a hanging transaction": "The last stable offset of {partition} stays at {offset}.",
  "transactions-end: a waiting producer": "Producer {producer} never gets its response.",
  ...groupViolationTemplates,
}

/** Where a property of transactions is violated. */
export function describeViolation(where: Where, property: string): string | undefined {
  const template = violationTemplates[`${property}: ${where.what}`] ?? violationTemplates[property]
  return (
    template &&
    fillTemplate(template, {
      ...where,
      ...(Array.isArray(where.producers) && { producers: joinWithAnd(where.producers) }),
    })
  )
}
