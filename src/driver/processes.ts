import type { BrokerId } from "../model/broker/index.ts"
import { applyEvent } from "./apply.ts"
import type { Driver, Situation } from "./driver.ts"

/** Brokers and ZooKeeper servers fail in the same moment. The cluster has not noticed it yet. */
export function crash(
  driver: Driver,
  situation: Situation,
  brokers: readonly BrokerId[],
  servers: readonly number[] = [],
): Situation {
  const after = brokers.reduce((now, broker) => applyEvent(driver, now, "CrashBroker", { broker }) ?? now, situation)
  return servers.reduce((now, server) => applyEvent(driver, now, "CrashServer", { server }) ?? now, after)
}

/** How a broker comes back: with all that was on its disk, with an empty disk, or without the last record of each log. */
const returns = {
  whole: "RestartBroker",
  withoutDisk: "RestartBrokerWithoutDisk",
  withoutTail: "RestartBrokerWithoutTail",
} as const

/** Brokers that are down start again. A broker without records has nothing to lose. */
export const startAgain = (
  driver: Driver,
  situation: Situation,
  brokers: readonly BrokerId[],
  how: keyof typeof returns = "whole",
): Situation =>
  brokers.reduce(
    (now, broker) =>
      applyEvent(driver, now, returns[how], { broker }) ?? applyEvent(driver, now, returns.whole, { broker }) ?? now,
    situation,
  )
