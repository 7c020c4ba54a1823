// Says what has happened to a requirement or to a record. Findings, the text report and the page share these sentences.

import { type ClusterLayout, configErrorsOf, isEnsemble } from "../../deployment/layout.ts"
import { defaultTopics } from "../../deployment/topic-classes.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { formatCount, formatNumber, truncateLine } from "../../support/text.ts"
import type { LossKind } from "./losses.ts"
import type { RequirementViolation, RequirementViolationKind } from "./requirement.ts"

/** A few names out of many. A name is cut at 249 characters, which is the most that Kafka allows for a topic. */
export const formatNames = (names: readonly string[], limit = 3): string =>
  joinTruncated(
    names.map((name) => truncateLine(name, 249)),
    limit,
  ).replace(/\d+(?= more$)/, (more) => formatNumber(Number(more)))

const losses: Readonly<Record<LossKind, string>> = {
  failures: "Brokers that fail and come back can lose an acknowledged record",
  lostDisk: "One lost disk can lose an acknowledged record",
  power: "A power failure of all brokers can lose an acknowledged record",
  acks1: "With acks=1, a single broker failure can lose an acknowledged record, by design",
}

export const describeLoss = (kind: LossKind, topics: readonly string[], limit?: number): string =>
  `${losses[kind]} (${formatNames(topics, limit)})`

const ofKafka: Readonly<Record<RequirementViolationKind, string>> = {
  records: "an acknowledged record is lost",
  writes: "acks=all writes stop",
  groups: "consumer groups stop",
  transactions: "transactions stop",
  quorum: "the quorum is lost, so no leader can be elected",
}

const ofEnsemble = { ...ofKafka, records: "an acknowledged write can be lost", writes: "writes and reads stop" }

export const describeHarm = (what: RequirementViolationKind, layout: ClusterLayout): string =>
  (isEnsemble(layout) ? ofEnsemble : ofKafka)[what]

function describeBreach(
  { what, topics, partitions, brokenAlready, isBrokenAlready }: RequirementViolation,
  layout: ClusterLayout,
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
  return `${describeHarm(what, layout)}${of}${where}${isBrokenAlready ? ", even before anything fails" : ""}`
}

/** Says how a requirement is violated. It names up to `limit` topics. */
export function describeUnmet(
  requires: string,
  breaches: readonly RequirementViolation[],
  layout: ClusterLayout,
  limit = 3,
): string {
  const configErrors = configErrorsOf(layout).slice(0, limit)
  const cause = configErrors.length === 0 ? "" : `. Fix the configuration: ${configErrors.join("; ")}`
  return `Does not survive ${requires}: ${breaches.map((one) => describeBreach(one, layout, limit)).join("; ")}${cause}`
}
