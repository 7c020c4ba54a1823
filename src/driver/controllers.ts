import { brokerProcess } from "../model/broker/index.ts"
import { controllerProcess } from "../model/kraft/names.ts"
import { applyEvent } from "./apply.ts"
import type { Driver, Situation } from "./driver.ts"

/**
 * What becomes of a KRaft quorum when controllers fail or return. While a majority runs, another one takes over. The one that
 * fails may be the active one, which is the worst case. Without a majority, no broker reaches a controller, and nothing is
 * committed.
 *
 * With `kraft.grain: raft` the model counts the controllers itself. But it has at most five of them, and an event takes about three
 * times as long, so that grain is left to the full search.
 */
export type QuorumChange = "none" | "failover" | "lost" | "back"

export function withQuorum(driver: Driver, situation: Situation, change: QuorumChange): Situation {
  if (change === "none" || driver.hasZooKeeper) return situation
  if (change === "failover") return applyEvent(driver, situation, "ChangeController", {}) ?? situation
  const links = driver.brokers.flatMap((broker) => [
    { from: brokerProcess(broker), to: controllerProcess },
    { from: controllerProcess, to: brokerProcess(broker) },
  ])
  const action = change === "lost" ? "CutLink" : "HealLink"
  const changed = { ...situation, hasQuorum: change === "back" }
  return links.reduce((now, link) => applyEvent(driver, now, action, link) ?? now, changed)
}
