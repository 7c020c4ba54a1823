import type { CellDifference, SurvivalAdvice } from "../../commands/survive/advice.ts"
import { noFailure } from "../../commands/survive/failures.ts"
import type { Survival } from "../../commands/survive/survival.ts"
import { groupBy } from "../../support/collections.ts"
import { formatCount, formatList, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import { isUnavoidable } from "./table.ts"
import { formatNames } from "./text.ts"

const ofKafka = {
  keepsRecords: "acknowledged records",
  writes: "acks=all writes",
  reads: "reads",
  groups: "consumer groups",
  transactions: "transactions",
  newTopics: "new topics",
} as const

const namesBySystem = {
  kafka: ofKafka,
  zookeeper: { ...ofKafka, keepsRecords: "acknowledged writes", writes: "writes" },
}

/** A change that was tried, and a sentence for what it brings and one for what it costs. */
export function describeAdvice(advice: SurvivalAdvice, { system, events, otherTopics }: Survival): readonly string[] {
  const { change, topics, gains, costs, keepsRecords, meets = [], stopgap } = advice
  const of =
    topics.length === 0 || !otherTopics.some(({ names }) => names.some((name) => !name.startsWith("__")))
      ? ""
      : ` (checked for ${formatNames(topics)})`
  const kept = `no acknowledged record is lost in any sequence of up to ${formatCount(events, "event")}, unless a disk is lost`
  const benefits = [
    ...meets.map((requires) => `survives ${requires}`),
    ...(keepsRecords ? [kept] : []),
    ...describeByFailure(system, gains, "keep working", "are kept"),
  ]
  const stops = describeByFailure(system, costs, "stop", "are lost")
  return [
    change + of,
    `Benefit: ${benefits.join("; ")}.`,
    ...(stops.length === 0 ? [] : [`Trade-off: ${stops.join("; ")}.`]),
    ...(stopgap === undefined ? [] : [`Until then, ${stopgap} lets consumer groups work while nothing fails.`]),
  ]
}

export function formatAdviceLines(advice: SurvivalAdvice, survival: Survival, io: Io): readonly string[] {
  const [change, ...sentences] = describeAdvice(advice, survival)
  return [
    ...wrapText(`${createStyles(io).strong("Smallest change that survives more:")} ${change}`, io.width, "", "  "),
    ...sentences.flatMap((sentence) => wrapText(sentence, io.width, "  ", "    ")),
  ]
}

/** `after "1 broker" or "rolling restart", reads and new topics keep working`. Failures with the same differences share a sentence. */
function describeByFailure(
  system: Survival["system"],
  differences: readonly CellDifference[],
  ofClients: string,
  ofRecords: string,
): readonly string[] {
  const names = namesBySystem[system]
  const texts = [
    ...groupBy(
      differences.filter(({ fails }) => !isUnavoidable(fails)),
      ({ fails }) => fails,
    ),
  ].map(([fails, same]) => {
    const clients = same.flatMap(({ what }) => (what === "keepsRecords" ? [] : names[what]))
    const parts = [
      ...(clients.length === 0 ? [] : [`${formatList(clients)} ${ofClients}`]),
      ...(clients.length === same.length ? [] : [`${names.keepsRecords} ${ofRecords}`]),
    ]
    return { fails, says: parts.join(", and ") }
  })
  const atOnce = texts.filter(({ fails }) => fails === noFailure.says).map(({ says }) => `with no failure, ${says}`)
  const later = groupBy(
    texts.filter(({ fails }) => fails !== noFailure.says),
    ({ says }) => says,
  )
  const quoted = (same: typeof texts): readonly string[] => same.map(({ fails }) => `"${fails}"`)
  return [...atOnce, ...[...later].map(([says, same]) => `after ${formatList(quoted([...same]), "or")}, ${says}`)]
}
