// Puts two results of `survive` into words: whether a requirement is met, and whether each cause of data loss can lose
// a record. In both, `story` is the counterexample, or null, and `covers` lists the topics that were checked. A
// requirement's `breaches` are its violations, and `broken` is the kind of the worst one.
import type { LossKind, LossResult } from "../../commands/survive/losses.ts"
import type {
  RequirementVerdict,
  RequirementViolation,
  RequirementViolationKind,
} from "../../commands/survive/requirement.ts"
import type { SurvivalEvent } from "../../commands/survive/runs/timeline-event.ts"
import type { Survival } from "../../commands/survive/survival.ts"
import type { ClusterAnalysis } from "../../commands/survive/survive.ts"
import type { InputSummary } from "../../deployment/interpret/interpret.ts"
import { configErrorsOf, hasQuorum } from "../../deployment/layout.ts"
import { defaultTopics } from "../../deployment/topic-classes.ts"
import { alignColumns, widest } from "../../support/columns.ts"
import { formatCount, formatList, formatNumber, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import { formatNames } from "./text.ts"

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
export const wasSearched = ({ covers }: LossResult): boolean => covers.length > 0

/** Whether all event orders are searched for this kind of loss. The other kinds try one fixed timeline. */
export const searchesAllOrders = ({ kind }: LossResult): boolean => kind === "failures" || kind === "lostDisk"

/** A write, a failure and a return. */
const shortestLossLength = 3

/**
 * Why a search that found no loss is inconclusive. Undefined if it is conclusive. A doubt's `gap` is the fact that the
 * input leaves open, such as whether the voters reach each other.
 */
export function whyInconclusive(
  loss: LossResult,
  { survival: { events }, doubts, layout }: ClusterAnalysis,
): string | undefined {
  if (loss.story !== null) return undefined
  if (configErrorsOf(layout).length > 0 && !hasQuorum(layout)) return "the quorum does not form"
  if (doubts.some(({ gap }) => gap === "reach of voters")) return "the quorum may not form"
  if (doubts.some(({ gap }) => gap === "unity of voters")) return "the servers may not share one quorum"
  if (searchesAllOrders(loss) && events < shortestLossLength)
    return `finding such a loss needs --events ${shortestLossLength} or more`
  if (loss.kind === "acks1") return "the record is only in one machine's page cache until it is flushed"
  if (doubts.some(({ gap }) => gap === "topic creation")) return "the controllers have another replication factor"
  return doubts.some(({ gap }) => !/voters|brokers/.test(gap))
    ? "some topics or settings are missing from the input"
    : undefined
}

/** What the search for one kind of loss found. */
export function describeLoss(loss: LossResult, analysis: ClusterAnalysis): string {
  const { kind, story: timeline, topics, covers } = loss
  if (timeline !== null) return `${kinds[kind].can} (${formatNames(topics)})`
  const orders = searchesAllOrders(loss)
    ? `, in any sequence of up to ${formatCount(analysis.survival.events, "event")}`
    : ""
  const reason = whyInconclusive(loss, analysis)
  return `${kinds[kind].cannot}${orders} (${coverage(covers)})${reason === undefined ? "" : `. But ${reason}`}`
}

/** The same, with its mark. */
export function formatLossLines(
  loss: LossResult,
  analysis: ClusterAnalysis,
  showsTimeline: boolean,
  io: Io,
): readonly string[] {
  const { good, bad } = createStyles(io)
  const line = (mark: string, end = ""): readonly string[] =>
    wrapText(`${mark} ${describeLoss(loss, analysis)}${end}`, io.width, "", "  ")
  if (loss.story === null) return line(whyInconclusive(loss, analysis) === undefined ? good("✓") : "?")
  return showsTimeline
    ? [...line(bad("✗"), ":"), ...formatTimeline(loss.story, lossEnding, analysis.survival, io)]
    : line(bad("✗"), `, in ${formatCount(loss.story.length, "event")}`)
}

const violations: Readonly<Record<RequirementViolationKind, string>> = {
  records: "an acknowledged record is lost",
  writes: "acks=all writes stop",
  groups: "consumer groups stop",
  transactions: "transactions stop",
}

const violationsBySystem = {
  kafka: violations,
  zookeeper: { ...violations, records: "an acknowledged write can be lost", writes: "writes and reads stop" },
}

/** What a timeline of a requirement that is not met ends with. */
export const requirementEnding = ({ broken }: RequirementVerdict, { system }: Survival): string =>
  violationsBySystem[system][broken ?? "writes"]

function formatViolation(
  { what, topics, partitions, brokenAlready, isBrokenAlready }: RequirementViolation,
  { system }: Survival,
  limit: number,
): string {
  const old =
    isBrokenAlready || brokenAlready === 0 ? "" : `, ${formatNumber(brokenAlready)} of them even before anything fails`
  const where =
    partitions.length === 0
      ? ""
      : ` (${formatCount(partitions.length, "partition")}${old}: ${formatNames(partitions, 2 * limit)})`
  const isOfClients = what === "groups" || what === "transactions"
  const of = topics.every((name) => name === defaultTopics)
    ? ""
    : ` ${isOfClients ? "because of" : "for"} ${formatNames(topics, limit)}`
  return `${violationsBySystem[system][what]}${of}${where}${isBrokenAlready ? ", even before anything fails" : ""}`
}

/**
 * The assumptions that a ✓ names. Those of the form NAME=VALUE are Kafka's defaults, which are certain if the input has
 * the brokers' settings. So they are left out, except for the most important one, min.insync.replicas.
 */
const listAssumptions = ({ assumed }: InputSummary): readonly string[] =>
  assumed
    .filter((one) => !one.includes("=") || one.startsWith("min.insync.replicas"))
    .map((one) => one.replace(/^min\.insync\.replicas=\d+$/, "$& as the broker default"))

/** Whether a requirement is met. It names up to so many topics. */
export function describeRequirement(
  verdict: RequirementVerdict,
  { reading, survival, layout }: ClusterAnalysis,
  limit = 3,
): string {
  const { requires, isMet, doubts, breaches: broken, covers } = verdict
  if (doubts.length > 0) return `Cannot tell whether it survives ${requires}: ${doubts.join("; ")}`
  if (!isMet) {
    const configErrors = configErrorsOf(layout).slice(0, limit)
    const cause = configErrors.length === 0 ? "" : `. Fix the configuration: ${configErrors.join("; ")}`
    return `Does not survive ${requires}: ${broken.map((one) => formatViolation(one, survival, limit)).join("; ")}${cause}`
  }
  const guesses = reading.taken.length === 0 ? [] : listAssumptions(reading)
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
export function formatRequirementLines(
  verdict: RequirementVerdict,
  analysis: ClusterAnalysis,
  showsAll: boolean,
  io: Io,
): readonly string[] {
  const { good, bad } = createStyles(io)
  const text = describeRequirement(verdict, analysis, showsAll ? Number.POSITIVE_INFINITY : 3)
  return wrapText(`${verdict.isMet ? good("✓") : bad(verdict.broken === null ? "?" : "✗")} ${text}`, io.width, "", "  ")
}

/** One way in which a requirement is violated. */
export const formatCounterexample = (verdict: RequirementVerdict, survival: Survival, io: Io): readonly string[] =>
  verdict.story?.length
    ? [
        `Counterexample for "${verdict.requires}":`,
        ...formatTimeline(verdict.story, requirementEnding(verdict, survival), survival, io),
      ]
    : []

/** In characters. An event's text gets the room that its number and the partition's state leave. */
const timelineWidths = { number: 5, eventMin: 30, state: 42 } as const

function formatTimeline(
  timeline: readonly SurvivalEvent[],
  ending: string,
  { system }: Survival,
  { width, ...io }: Io,
): readonly string[] {
  const { bad } = createStyles(io)
  const places = timeline.map(({ leader, isr }, index) => {
    const isLast = index === timeline.length - 1
    const state =
      leader === null ? "no leader" : `leader ${leader}, ${system === "kafka" ? "ISR" : "quorum"} ${isr.join()}`
    return isLast ? `${state}: ${bad(ending)}` : state
  })
  const most = Math.max(timelineWidths.eventMin, width - timelineWidths.number - timelineWidths.state)
  const column = Math.min(most, widest(timeline.map(({ event }) => event)))
  const rows = timeline.flatMap(({ event }, index) =>
    wrapText(event, column).map((line, at, { length }) => [
      at === 0 ? `  ${index + 1}` : "",
      line,
      at === length - 1 ? (places[index] ?? "") : "",
    ]),
  )
  return alignColumns(rows, { widths: [3, column] })
}
