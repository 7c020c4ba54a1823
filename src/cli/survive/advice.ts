// Puts the advice of `survive` into words: a change to the cluster that was tried in the model. Its `gains` and `costs`
// are the cells of the failure table that get better or worse, each with its row (`fails`) and its column (`what`).
// `meets` lists the failed requirements that the change satisfies.
import type { CellDifference, SurvivalAdvice } from "../../commands/survive/advice.ts"
import { formatNames } from "../../commands/survive/sentences.ts"
import type { Survival } from "../../commands/survive/survival.ts"
import { groupBy } from "../../support/collections.ts"
import { formatCount, formatList, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import { isUnavoidable } from "./table.ts"

/** What clients can do if a column of the table is ok. The column of the records has the name of what is kept. */
const ofKafka = {
  keepsRecords: "acknowledged records",
  writes: "write with acks=all",
  reads: "read",
  groups: "use consumer groups",
  transactions: "use transactions",
  newTopics: "create topics",
} as const

const wordsBySystem = {
  kafka: ofKafka,
  zookeeper: { ...ofKafka, keepsRecords: "acknowledged writes", writes: "write" },
}

/** A change that was tried, followed by what it brings and what it costs. */
export function describeAdvice(advice: SurvivalAdvice, { system, events, otherTopics }: Survival): readonly string[] {
  const { change, topics, gains, costs, keepsRecords, meets = [], stopgap } = advice
  // The topics are named only if the cluster has other kinds of topics, apart from the internal ones.
  const of =
    topics.length === 0 || !otherTopics.some(({ names }) => names.some((name) => !name.startsWith("__")))
      ? ""
      : ` (checked for ${formatNames(topics)})`
  const kept = `no acknowledged record is lost in any sequence of up to ${formatCount(events, "event")}, unless a disk is lost`
  const benefits = [
    ...meets.map((requires) => `the cluster survives ${requires}`),
    ...(keepsRecords ? [kept] : []),
    ...describeByFailure(system, gains, true),
  ]
  const stops = describeByFailure(system, costs, false)
  return [
    change + of,
    `Benefit: ${toSentences(benefits)}`,
    ...(stops.length === 0 ? [] : [`Trade-off: ${toSentences(stops)}`]),
    ...(stopgap === undefined ? [] : [`Until then, ${stopgap} lets consumer groups work while nothing fails.`]),
  ]
}

const toSentences = (clauses: readonly string[]): string =>
  clauses.map((clause) => `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`).join(" ")

export function formatAdviceLines(advice: SurvivalAdvice, survival: Survival, io: Io): readonly string[] {
  const [change, ...sentences] = describeAdvice(advice, survival)
  return [
    ...wrapText(`${createStyles(io).strong("Smallest change that survives more:")} ${change}`, io.width, "", "  "),
    ...sentences.flatMap((sentence) => wrapText(sentence, io.width, "  ", "    ")),
  ]
}

/** `clients can create topics if 1 broker fails or during a rolling restart`. Failures with the same differences share a clause. */
function describeByFailure(
  system: Survival["system"],
  differences: readonly CellDifference[],
  isGain: boolean,
): readonly string[] {
  const words = wordsBySystem[system]
  const avoidable = differences.filter(({ fails }) => !isUnavoidable(fails))
  const effects = [...groupBy(avoidable, ({ fails }) => fails)].map(([fails, same]) => {
    const uses = same.flatMap(({ what }) => (what === "keepsRecords" ? [] : words[what]))
    const ofClients = isGain ? `clients can ${formatList(uses)}` : `clients cannot ${formatList(uses, "or")}`
    const ofRecords = `${words.keepsRecords} are ${isGain ? "kept" : "lost"}`
    const parts = [...(uses.length === 0 ? [] : [ofClients]), ...(uses.length === same.length ? [] : [ofRecords])]
    return { when: describeRow(fails), says: parts.join(", and ") }
  })
  return [...groupBy(effects, ({ says }) => says)].map(([says, same]) => {
    const conditions = same.map(({ when }) => when)
    return `${says} ${formatList(conditions, "or")}`
  })
}

/** The rows whose label is not just what fails. Some labels continue the row above them, and mean nothing alone. */
const rowConditions: Readonly<Record<string, string>> = {
  nothing: "while nothing fails",
  "rolling restart": "during a rolling restart",
  "without waiting for the ISR": "during a rolling restart that does not wait for the ISR",
  "with 1 broker down": "during a rolling restart with 1 broker down",
  "with 1 server down": "during a rolling restart with 1 server down",
  "and then 1 broker": "if 1 broker fails after the quorum is lost",
}

/** A row of the table of failures, as a condition. */
function describeRow(label: string): string {
  const condition = rowConditions[label]
  if (condition !== undefined) return condition
  const isOne = label.startsWith("1 ")
  if (label.endsWith(" cut off")) return `if ${label.replace(" cut off", isOne ? " is cut off" : " are cut off")}`
  return `if ${label} ${isOne ? "fails" : "fail"}`
}
