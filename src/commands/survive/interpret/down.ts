import { list } from "../../../support/nearest.ts"
import type { Findings } from "./findings.ts"
import type { KafkaNode } from "./nodes.ts"
import { type Parts, replicaIds } from "./parts.ts"
import { stoppedVoters } from "./voters.ts"

/**
 * The processes that are down now. Tools rarely say so. They leave such a broker out of their lists, and it leaves every ISR that
 * has a leader.
 */
export function downIn(nodes: readonly KafkaNode[], parts: Parts, findings: Findings): ReadonlySet<number> {
  const { topics, observed } = parts
  const up = new Set(observed.flatMap(({ id, isUp }) => (isUp === true ? id : [])))
  const down = new Set([
    ...observed.flatMap(({ id, isUp }) => (isUp === false ? id : [])),
    ...stoppedVoters(nodes, parts),
  ])
  for (const { partitions = [] } of topics)
    for (const { leader, isr } of partitions) if (leader !== null) for (const id of [leader, ...isr]) up.add(id)
  const assume = (ids: Iterable<number>, why: string): void => {
    const silent = [...ids].filter((id) => !up.has(id) && !down.has(id)).sort((a, b) => a - b)
    if (silent.length > 0)
      findings.assume(`${silent.length === 1 ? "broker" : "brokers"} ${list(silent.map(String), 8)} down (${why})`)
    for (const id of silent) down.add(id)
  }
  assume(replicaIds(topics), "in no ISR with a leader")
  // The settings of a single broker are no list of brokers.
  const running = observed.filter(({ role, isUp }) => role === "broker" && isUp === true)
  if (running.length > 1 || running.some(({ settings }) => settings === undefined))
    assume(
      nodes.flatMap(({ id, isBroker, isAssumed }) => (isBroker && !isAssumed ? id : [])),
      "not in the tool's list",
    )
  return down
}
