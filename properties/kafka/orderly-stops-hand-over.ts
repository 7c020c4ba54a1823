import { type AlwaysNext, alwaysNext } from "../../src/engine/index.ts"
import { inStep } from "../define-situation.ts"
import { type KafkaClusterState, storedPartitions, upBrokers } from "./stored-partitions.ts"

/** A rolling restart relies on this. After other faults a broker may give up on the controller, so only writes may have come before. */
export const orderlyStopsHandOver = (
  budgets: Readonly<Record<string, number | undefined>>,
): AlwaysNext<KafkaClusterState> =>
  alwaysNext<KafkaClusterState>({
    name: "orderly-stops-hand-over",
    exercisedBy: inStep<KafkaClusterState>(
      "a controlled shutdown after nothing but writes",
      (before, after) => findFirstStop(budgets, before, after) !== undefined,
    ),
    says: "If nothing else has happened, a controlled shutdown first moves each of the broker's leaderships to another in-sync replica",
    cites: ["kafka.controlled-shutdown"],
    broken(before, after) {
      const broker = findFirstStop(budgets, before, after)
      if (broker === undefined) return null
      const up = upBrokers(after)
      const led = storedPartitions(after).find(
        ({ leader, isr }) => leader === broker && isr.some((one) => up.includes(one)),
      )
      return led === undefined ? null : { partition: led.partition, broker, isr: led.isr }
    },
  })

/** The broker that ends the first controlled shutdown in a step, if only writes have come before. */
function findFirstStop(
  budgets: Readonly<Record<string, number | undefined>>,
  before: KafkaClusterState,
  after: KafkaClusterState,
): number | undefined {
  if (before.brokers === after.brokers) return undefined
  const spent = (name: string): number => (budgets[name] ?? 0) - (after.budgets[name] ?? 0)
  if (spent("controlledShutdowns") !== 1) return undefined
  const up = upBrokers(after)
  const broker = upBrokers(before).find((one) => !up.includes(one))
  const isOther = (name: string): boolean => name !== "controlledShutdowns" && name !== "records" && spent(name) !== 0
  return broker === undefined || Object.keys(after.budgets).some(isOther) ? undefined : broker
}
