/**
 * The sentence with which a counterexample states a violation. A property reports the details as the fields of `where`,
 * and this file has the templates that they are filled into, by property.
 */
import type { Where } from "../../../engine/index.ts"
import { fillTemplate } from "../../timeline-parts.ts"
import { type BootstrapResponse, describeWrongResponse } from "./bootstrap-responses.ts"
import { normalizeWhere } from "./focus.ts"
import { formatRecord } from "./records.ts"

/** Sentences for `where`, by its `what` or by the name of the property. The first one whose fields all exist is used. */
export type ViolationTemplates = Readonly<Record<string, readonly string[]>>

export const fillViolationTemplate = (places: ViolationTemplates, where: Where, property: string): string | undefined =>
  [...(places[String(where.what)] ?? []), ...(places[property] ?? [])]
    .map((template) => fillTemplate(template, { ...normalizeWhere(where), ...deriveFields(where) }))
    .find((text) => text !== undefined)

/** Where a property about records, replicas or clients is violated. */
export const describeKafkaViolation = (where: Where, property: string): string | undefined =>
  fillViolationTemplate(violationTemplates, where, property)

/**
 * Turns the fields of `where` that are not text into words. `read` and `now` are record values, and `answers` and
 * `expected` are metadata responses. Fields such as `broker1` hold each broker's entry at one offset, and become
 * `copies`. An empty list of `controllers` is removed, so that the template without that field is used.
 */
function deriveFields(where: Where): Where {
  const { read, now, answers, expected, before } = where
  const copies = Object.entries(where).flatMap(([name, entry]) => {
    const { value = 0, epoch } = (entry ?? {}) as { readonly value?: number; readonly epoch?: number }
    return /^broker\d+$/.test(name)
      ? [`broker ${name.slice(6)} has ${entry ? `${formatRecord({ value })} of epoch ${epoch}` : "nothing"}`]
      : []
  })
  return {
    ...(Array.isArray(where.controllers) && where.controllers.length === 0 && { controllers: undefined }),
    ...(copies.length > 0 && { copies: copies.join(", but ") }),
    ...(read !== undefined && {
      read: [read]
        .flat()
        .map((value) => formatRecord({ value: Number(value) }))
        .join(" and "),
    }),
    ...(now !== undefined && { now: now === null ? "nothing" : formatRecord({ value: Number(now) }) }),
    ...(answers !== undefined && {
      wrongAnswer: describeWrongResponse(answers as BootstrapResponse, expected as BootstrapResponse),
    }),
    ...(typeof before === "object" && before !== null && "leaderEpoch" in before && { before: before.leaderEpoch }),
  }
}

const lacks = "but lacks the acknowledged record r{record} at offset {offset}."

const lostRecord = [
  `Broker {broker} leads {partition} in epoch {leaderEpoch}, ${lacks}`,
  "No broker has the acknowledged record r{record} at offset {offset} of {partition}.",
]

const violationTemplates: ViolationTemplates = {
  "acknowledged-records-are-durable": lostRecord,
  "acknowledged-records-survive": lostRecord,
  "in-sync-replicas-hold-acknowledged-records": [`Broker {broker} is in the ISR of {partition}, ${lacks}`],
  "eligible-replicas-are-complete": [`Broker {broker} is an eligible leader replica of {partition}, ${lacks}`],
  "acknowledgements-need-min-insync-replicas": [
    "Offset {offset} of {partition} is acknowledged while {holders} of the {required} required replicas have it.",
  ],
  "replicas-agree": ["At the committed offset {offset} of {partition}, {copies}."],
  "followers-keep-what-their-leader-has": [
    "Broker {broker} has truncated r{record} from its log of {partition}, although its leader, broker {leader}, has it.",
  ],
  "high-watermark-never-falls": [
    "The high watermark of broker {broker}, the leader of {partition}, falls from {before} to {highWatermark}.",
    "The log of {partition} on broker {broker} ends at offset {logEnd}, below its high watermark {highWatermark}.",
  ],
  "idempotent-records-appear-once": [
    "Broker {broker} has r{record} twice in {partition}, at the offsets {offsets}.",
    "Broker {broker} has r{record} after r{after} in {partition}.",
  ],
  "sequences-have-no-gaps": [
    "Broker {broker} has r{record} in {partition} with the sequence number {sequence}, and lacks number {expected}.",
  ],
  "leaders-know-min-insync-replicas": [
    "Broker {broker} leads {partition} with min.insync.replicas {used}, although the topic has {configured}.",
  ],
  "orderly-stops-hand-over": ["Broker {broker} stops as the leader of {partition}, whose ISR is {isr}."],
  "records-keep-their-order": ["Broker {broker} has r{record} after r{after} in {partition}."],
  "deleted-topics-stay-deleted": [
    "Broker {broker} has r{record} of a deleted topic in its log of the new {partition}.",
  ],
  "deleted, and there again": ["{partition} exists again with the id of the deleted topic."],
  "one-leader-per-epoch": ["Brokers {leaders} both lead {partition} in epoch {leaderEpoch}."],
  "epochs-never-fall": [
    "Client {client} goes back from leader epoch {before} of {partition} to {leaderEpoch}.",
    "Broker {broker} goes back from leader epoch {before} of {partition} to {leaderEpoch}.",
    "{partition} had leader epoch {before}, and now has leader {leader} in epoch {leaderEpoch}.",
    "Broker {broker} goes back from controller epoch {before} to {controllerEpoch}.",
    "The controller epoch falls from {before} to {controllerEpoch}.",
  ],
  "an empty ISR": ["The ISR of {partition} is empty."],
  "an ISR outside the replicas": ["{partition} has the ISR {isr}, but the replicas {replicas}."],
  "a leader outside the ISR": ["Broker {leader} leads {partition}, but is not in its ISR {isr}."],
  "two replicas on one broker": ["The replicas {replicas} of {partition} name a broker twice."],
  "reassignments-stand": [
    "{partition} is being reassigned to {target}, although the accepted request was for {accepted}.",
  ],

  "consumers-read-what-stays": [
    "A consumer has read {read} at offset {offset} of {partition}, where the leader, broker {leader}, has {now}.",
    "Consumers have read {read} at the same offset {offset} of {partition}.",
    "A consumer has read r{record} at offset {offset} of {partition}, but broker {broker} leads epoch {leaderEpoch} without it.",
    "A consumer has read r{record} at offset {offset} of {partition}, but no broker has it any more.",
  ],
  "consumers-notice-truncation": [
    "Client {client} reads r{record} at offset {offset} of {partition}, and does not notice that the last record it read is gone.",
  ],
  "consumers-skip-nothing": [
    "Client {client} is at offset {position} of {partition}, and has skipped r{record}.",
    "Client {client} keeps its offset {staleOffset} from the deleted topic, and so skips r{record} at offset {offset} of the recreated {partition}.",
  ],
  "latest-offsets-never-fall": [
    "Client {client} has learned that {partition} ends at offset {before}, and then at {latest}.",
  ],
  "clients-do-not-fail": [
    "Client {client} fails with {error} for {partition}.",
    "Client {client} moves to the offset {position} of {partition}.",
  ],
  "a consumer that reads no new record": ["Client {client} reads no new record of {partition}."],
  "clients-recover": ["Client {client} cannot write to {partition} with acks=all."],
  "writes-go-on": ["A new client cannot write to {partition} with acks=all."],
  "reads-go-on": ["A new client reaches no leader of {partition}."],
  "bootstrap-answers-agree": ["Broker {broker} tells new clients that {wrongAnswer}."],

  "a broker is not registered": ["Broker {broker} is running, but the cluster does not count it as live."],
  "a dead leader": ["The stored leader of {partition} is broker {leader}, which is down."],
  "a partition without a leader": ["No running broker leads {partition}."],
  "a living replica out of sync": [
    "The replica of {partition} on broker {broker} never catches up, although the broker is running.",
  ],
  "a replica outside the ISR": [
    "The replica of {partition} on broker {broker} has the leader's whole log, but never rejoins the ISR.",
  ],
  "a stray replica": ["Broker {broker} still hosts a replica of {partition}, whose replicas are {replicas}."],
  "a leader with an old ISR": ["Broker {leader} believes that the ISR of {partition} is {known}, but {isr} is stored."],
  "a reassignment left unfinished": [
    "The reassignment that adds the replicas {adding} to {partition} never ends.",
    "{partition} keeps the replicas {replicas}, and never gets its target {target}.",
  ],
  "a preferred replica that does not lead": [
    "Broker {leader} leads {partition}, and not the first of its replicas {replicas}.",
  ],
}
