import { defaultTopics } from "../../survive/kinds.ts"
import type { Loss, LossKind } from "../../survive/losses.ts"
import type { Breach, Broken, Judged } from "../../survive/requirement.ts"
import type { Chapter } from "../../survive/runs/chapter.ts"
import type { Reading } from "../../survive/understand/understand.ts"
import { columns, widest } from "../../trace/columns.ts"
import { counted, grouped, listed, wrapped } from "../../trace/text.ts"
import { type Io, paintFor } from "../io.ts"
import { some } from "./text.ts"

/** What can lose a record, and what it means if nothing does. */
const kinds: Readonly<Record<LossKind, { readonly can: string; readonly cannot: string }>> = {
  failures: {
    can: "Brokers that fail and come back can lose an acknowledged record",
    cannot: "Brokers that fail and come back lose no acknowledged record",
  },
  lostDisk: {
    can: "One lost disk can lose an acknowledged record",
    cannot: "One lost disk loses no acknowledged record",
  },
  power: {
    can: "A power failure of all brokers can lose an acknowledged record",
    cannot: "A power failure of all brokers loses no acknowledged record",
  },
  acks1: {
    can: "With acks=1, one broker that fails can lose an acknowledged record. Kafka allows that",
    cannot: "With acks=1, one broker that fails loses no acknowledged record",
  },
}

/** What a story of a loss ends with. */
export const lossEnding = "the record is gone"

/** Each ✓ says which topics it covers. */
const coverage = (topics: readonly string[]): string =>
  topics.length > 3 ? `all ${grouped(topics.length)} topics` : listed(topics)

/** A search that found no topic to begin with says nothing. */
export const wasSearched = ({ covers }: Loss): boolean => covers.length > 0

/** What the search for one kind of loss found. Only the first two kinds have several orders. */
export function lossText({ kind, story, topics, covers }: Loss, events: number): string {
  if (story !== null) return `${kinds[kind].can} (${some(topics)})`
  const orders = kind === "failures" || kind === "lostDisk" ? `, in any order of up to ${counted(events, "event")}` : ""
  return `${kinds[kind].cannot}${orders} (${coverage(covers)})`
}

/** The same, with the story if there is one. */
export function lossLines(loss: Loss, events: number, io: Io): readonly string[] {
  const { good, bad } = paintFor(io)
  const text = lossText(loss, events)
  if (loss.story === null) return wrapped(`${good("✓")} ${text}`, io.width, "", "  ")
  return [...wrapped(`${bad("✗")} ${text}:`, io.width, "", "  "), ...storyLines(loss.story, lossEnding, io)]
}

const breaches: Readonly<Record<Breach, string>> = {
  records: "an acknowledged record is lost",
  writes: "acks=all writes stop",
  groups: "consumer groups stop",
  transactions: "transactions stop",
}

/** What a story of a requirement that is not met ends with. */
export const requirementEnding = ({ broken }: Judged): string => breaches[broken ?? "writes"]

function brokenText({ what, topics, partitions, brokenAlready, isBrokenAlready }: Broken, limit: number): string {
  const old = isBrokenAlready || brokenAlready === 0 ? "" : `, ${grouped(brokenAlready)} of them even now`
  const where =
    partitions.length === 0 ? "" : ` (${counted(partitions.length, "partition")}${old}: ${some(partitions, 2 * limit)})`
  const isOfClients = what === "groups" || what === "transactions"
  const of = topics.join() === defaultTopics ? "" : ` ${isOfClients ? "with" : "for"} ${some(topics, limit)}`
  return `${breaches[what]}${of}${where}${isBrokenAlready ? ", even before anything fails" : ""}`
}

/** Kafka's defaults are certain if the input has the brokers' settings. A tick names the other assumptions, and the most important default. */
const guessesIn = ({ assumed }: Reading): readonly string[] =>
  assumed.filter((one) => !one.includes("=") || one.startsWith("min.insync.replicas"))

/** Whether a requirement is met. It names up to so many topics. */
export function requirementText(judged: Judged, reading: Reading, limit = 3): string {
  const { requires, isMet, doubts, breaches: broken, covers } = judged
  if (doubts.length > 0) return `Cannot tell whether it survives ${requires}: ${doubts.join("; ")}`
  if (!isMet) return `Does not survive ${requires}: ${broken.map((one) => brokenText(one, limit)).join("; ")}`
  const hasTransactions = covers.includes("__transaction_state")
  const clients = hasTransactions ? "writes, consumer groups and transactions" : "writes and consumer groups"
  const guesses = reading.taken.length === 0 ? [] : guessesIn(reading)
  return [
    `Survives ${requires}: ${clients} go on, and no acknowledged record is lost (${coverage(covers)})`,
    ...(guesses.length === 0 ? [] : [`This assumes ${guesses.join("; ")}`]),
    ...(hasTransactions ? [] : ["Transactions are not counted, because the input does not mention them"]),
  ].join(". ")
}

/** The same, with the story if it is not. */
export function requirementLines(judged: Judged, reading: Reading, showsAll: boolean, io: Io): readonly string[] {
  const { good, bad } = paintFor(io)
  const text = requirementText(judged, reading, showsAll ? Number.POSITIVE_INFINITY : 3)
  const verdict = wrapped(
    `${judged.isMet ? good("✓") : bad(judged.broken === null ? "?" : "✗")} ${text}`,
    io.width,
    "",
    "  ",
  )
  return [...verdict, ...storyLines(judged.story ?? [], requirementEnding(judged), io)]
}

function storyLines(story: readonly Chapter[], ending: string, { width, ...io }: Io): readonly string[] {
  const { bad } = paintFor(io)
  const places = story.map(({ leader, isr }, index) => {
    const isLast = index === story.length - 1
    const state = leader === null ? "no leader" : `leader ${leader}, ISR ${isr.join()}`
    return isLast ? `${state}: ${bad(ending)}` : state
  })
  const most = Math.max(30, width - 5 - 42)
  const column = Math.min(most, widest(story.map(({ event }) => event)))
  const rows = story.flatMap(({ event }, index) =>
    wrapped(event, column).map((line, at, { length }) => [
      at === 0 ? `  ${index + 1}` : "",
      line,
      at === length - 1 ? (places[index] ?? "") : "",
    ]),
  )
  return columns(rows, { widths: [3, column] })
}
