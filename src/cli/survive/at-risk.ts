import type { TopicAtRisk, TopicImpact, TopicRisk } from "../../commands/survive/at-risk.ts"
import { groupBy } from "../../support/collections.ts"
import { formatLabelled, widest } from "../../support/columns.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { formatCount, formatNumber, truncateLine } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"

const harms: Readonly<Record<TopicImpact, string>> = {
  records: "acknowledged records are lost",
  reads: "writes and reads stop",
  writes: "writes stop",
}

/**
 * What can happen to a topic: a sentence for each kind of failure and harm, worst first. `limit` shortens the lists in
 * a sentence, and the number of sentences. The cause `nothing` means that the harm exists already.
 */
export function describeRisk({ partitions: count, risks }: TopicAtRisk, limit: number): string {
  const sentences = [...groupBy(risks, ({ cause, harm }) => `${cause} ${harm}`).values()].map((same) => {
    const [first] = same
    const { cause, harm } = first
    const withPartitions = (text: string, { partitions }: TopicRisk): string =>
      count === null ? text : `${text} (${describePartitions(partitions, count, limit)})`
    if (cause === "nothing") return withPartitions(`${harms[harm]} now`, first)
    if (same.length === 1) return withPartitions(`${harms[harm]} if ${first.fails} fails`, first)
    const each = same.map((risk) => withPartitions(risk.fails, risk))
    return `${harms[harm]} if one of these fails: ${joinTruncated(each, limit)}`
  })
  return sentences.slice(0, Math.max(limit - 1, 1)).join("; ")
}

function describePartitions(partitions: readonly number[], count: number, limit: number): string {
  if (partitions.length > limit) return `${formatNumber(partitions.length)} of ${formatCount(count, "partition")}`
  return `${partitions.length === 1 ? "partition" : "partitions"} ${partitions.join(", ")}`
}

const topicsShown = 8

/** The topics at risk, worst first. */
export function formatAtRiskLines(topics: readonly TopicAtRisk[], showsAll: boolean, io: Io): readonly string[] {
  if (topics.length === 0) return []
  const shown = showsAll ? topics : topics.slice(0, topicsShown)
  const column = Math.min(30, widest(shown.map(({ topic }) => topic))) + 4
  const more = topics.length - shown.length
  return [
    "",
    createStyles(io).strong(`${formatCount(topics.length, "topic")} at risk, worst first:`),
    ...shown.flatMap((one) => {
      const text = describeRisk(one, showsAll ? Number.POSITIVE_INFINITY : 3)
      // A topic's name has at most 249 characters in Kafka, so only an invalid name is cut.
      return formatLabelled(`  ${truncateLine(one.topic, 249)}`, column, text, io.width)
    }),
    ...(more === 0 ? [] : [`  and ${formatNumber(more)} more; --all lists them`]),
  ]
}
