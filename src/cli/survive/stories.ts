import type { Reading } from "../../commands/survive/interpret/understand.ts"
import { defaultTopics } from "../../commands/survive/kinds.ts"
import { hasQuorum, mistakesOf } from "../../commands/survive/layout.ts"
import type { Loss, LossKind } from "../../commands/survive/losses.ts"
import type { Breach, Broken, Judged } from "../../commands/survive/requirement.ts"
import type { Chapter } from "../../commands/survive/runs/chapter.ts"
import type { Survival } from "../../commands/survive/survival.ts"
import type { Answer } from "../../commands/survive/survive.ts"
import { alignColumns, widest } from "../../support/columns.ts"
import { formatCount, formatList, formatNumber, wrapText } from "../../support/text.ts"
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
    can: "With acks=1, a single broker failure can lose an acknowledged record, by design",
    cannot: "With acks=1, a broker process crash loses no acknowledged record",
  },
}

/** What a timeline of a loss ends with. */
export const lossEnding = "the record is lost"

/** Each ✓ says which topics it covers. */
const coverage = (topics: readonly string[]): string =>
  topics.length > 3 ? `all ${formatNumber(topics.length)} topics` : formatList(topics)

/** A search that found no topic to begin with says nothing. */
export const wasSearched = ({ covers }: Loss): boolean => covers.length > 0

/** Whether all event orders are searched for this kind of loss. The other kinds try one fixed timeline. */
export const hasOrders = ({ kind }: Loss): boolean => kind === "failures" || kind === "lostDisk"

/** A write, a failure and a return. */
const shortestStory = 3

/** Why a search that found no loss is inconclusive. Undefined if it is conclusive. */
export function doubtAbout(loss: Loss, { survival: { events }, doubts, layout }: Answer): string | undefined {
  if (loss.story !== null) return undefined
  if (mistakesOf(layout).length > 0 && !hasQuorum(layout)) return "the quorum does not form"
  if (doubts.some(({ gap }) => gap === "reach of voters")) return "the quorum may not form"
  if (hasOrders(loss) && events < shortestStory) return `finding such a loss needs --events ${shortestStory} or more`
  if (loss.kind === "acks1") return "the record is only in one machine's page cache until it is flushed"
  return doubts.some(({ gap }) => !/voters|brokers/.test(gap))
    ? "some topics or settings are missing from the input"
    : undefined
}

/** What the search for one kind of loss found. */
export function lossText(loss: Loss, answer: Answer): string {
  const { kind, story, topics, covers } = loss
  if (story !== null) return `${kinds[kind].can} (${some(topics)})`
  const orders = hasOrders(loss) ? `, in any sequence of up to ${formatCount(answer.survival.events, "event")}` : ""
  const doubt = doubtAbout(loss, answer)
  return `${kinds[kind].cannot}${orders} (${coverage(covers)})${doubt === undefined ? "" : `. But ${doubt}`}`
}

/** The same, with its mark. */
export function lossLines(loss: Loss, answer: Answer, showsStory: boolean, io: Io): readonly string[] {
  const { good, bad } = paintFor(io)
  const line = (mark: string, end = ""): readonly string[] =>
    wrapText(`${mark} ${lossText(loss, answer)}${end}`, io.width, "", "  ")
  if (loss.story === null) return line(doubtAbout(loss, answer) === undefined ? good("✓") : "?")
  return showsStory
    ? [...line(bad("✗"), ":"), ...storyLines(loss.story, lossEnding, answer.survival, io)]
    : line(bad("✗"), `, in ${formatCount(loss.story.length, "event")}`)
}

const breaches: Readonly<Record<Breach, string>> = {
  records: "an acknowledged record is lost",
  writes: "acks=all writes stop",
  groups: "consumer groups stop",
  transactions: "transactions stop",
}

const breachesBySystem = {
  kafka: breaches,
  zookeeper: { ...breaches, records: "an acknowledged write can be lost", writes: "writes and reads stop" },
}

/** What a timeline of a requirement that is not met ends with. */
export const requirementEnding = ({ broken }: Judged, { system }: Survival): string =>
  breachesBySystem[system][broken ?? "writes"]

function brokenText(
  { what, topics, partitions, brokenAlready, isBrokenAlready }: Broken,
  { system }: Survival,
  limit: number,
): string {
  const old = isBrokenAlready || brokenAlready === 0 ? "" : `, ${formatNumber(brokenAlready)} of them already`
  const where =
    partitions.length === 0
      ? ""
      : ` (${formatCount(partitions.length, "partition")}${old}: ${some(partitions, 2 * limit)})`
  const isOfClients = what === "groups" || what === "transactions"
  const of = topics.every((name) => name === defaultTopics)
    ? ""
    : ` ${isOfClients ? "because of" : "for"} ${some(topics, limit)}`
  return `${breachesBySystem[system][what]}${of}${where}${isBrokenAlready ? ", even before anything fails" : ""}`
}

/** Kafka's defaults are certain if the input has the brokers' settings. A tick names the other assumptions, and the most important default. */
const guessesIn = ({ assumed }: Reading): readonly string[] =>
  assumed
    .filter((one) => !one.includes("=") || one.startsWith("min.insync.replicas"))
    .map((one) => one.replace(/^min\.insync\.replicas=\d+$/, "$& as the broker default"))

/** Whether a requirement is met. It names up to so many topics. */
export function requirementText(judged: Judged, { reading, survival, layout }: Answer, limit = 3): string {
  const { requires, isMet, doubts, breaches: broken, covers } = judged
  if (doubts.length > 0) return `Cannot tell whether it survives ${requires}: ${doubts.join("; ")}`
  if (!isMet) {
    const mistakes = mistakesOf(layout).slice(0, limit)
    const cause = mistakes.length === 0 ? "" : `. Fix the configuration: ${mistakes.join("; ")}`
    return `Does not survive ${requires}: ${broken.map((one) => brokenText(one, survival, limit)).join("; ")}${cause}`
  }
  const guesses = reading.taken.length === 0 ? [] : guessesIn(reading)
  const assumes = guesses.length === 0 ? [] : [`This assumes ${guesses.join("; ")}`]
  if (survival.system === "zookeeper")
    return [`Survives ${requires}: writes and reads keep working, and no acknowledged write is lost`, ...assumes].join(
      ". ",
    )
  const hasTransactions = covers.includes("__transaction_state")
  const clients = hasTransactions ? "writes, consumer groups and transactions" : "writes and consumer groups"
  return [
    `Survives ${requires}: ${clients} keep working, and no acknowledged record is lost (${coverage(covers)})`,
    ...assumes,
    ...(hasTransactions ? [] : ["Transactions are not part of this verdict, because the input does not mention them"]),
  ].join(". ")
}

/** The same, with its mark. */
export function requirementLines(judged: Judged, answer: Answer, showsAll: boolean, io: Io): readonly string[] {
  const { good, bad } = paintFor(io)
  const text = requirementText(judged, answer, showsAll ? Number.POSITIVE_INFINITY : 3)
  return wrapText(`${judged.isMet ? good("✓") : bad(judged.broken === null ? "?" : "✗")} ${text}`, io.width, "", "  ")
}

/** One way in which a requirement is violated. */
export const requirementStory = (judged: Judged, survival: Survival, io: Io): readonly string[] =>
  judged.story?.length
    ? [
        `Counterexample for "${judged.requires}":`,
        ...storyLines(judged.story, requirementEnding(judged, survival), survival, io),
      ]
    : []

/** In characters. An event's text gets the room that its number and the partition's state leave. */
const timelineWidths = { number: 5, eventMin: 30, state: 42 } as const

function storyLines(
  story: readonly Chapter[],
  ending: string,
  { system }: Survival,
  { width, ...io }: Io,
): readonly string[] {
  const { bad } = paintFor(io)
  const places = story.map(({ leader, isr }, index) => {
    const isLast = index === story.length - 1
    const state =
      leader === null ? "no leader" : `leader ${leader}, ${system === "kafka" ? "ISR" : "quorum"} ${isr.join()}`
    return isLast ? `${state}: ${bad(ending)}` : state
  })
  const most = Math.max(timelineWidths.eventMin, width - timelineWidths.number - timelineWidths.state)
  const column = Math.min(most, widest(story.map(({ event }) => event)))
  const rows = story.flatMap(({ event }, index) =>
    wrapText(event, column).map((line, at, { length }) => [
      at === 0 ? `  ${index + 1}` : "",
      line,
      at === length - 1 ? (places[index] ?? "") : "",
    ]),
  )
  return alignColumns(rows, { widths: [3, column] })
}
