import { systems } from "../../../properties/systems.ts"
import { readTrace, type Trace } from "../../../src/formats/trace/read.ts"
import { noKraftBudgets } from "../../../src/model/kraft/index.ts"
import { isObstacle, type ReproductionPlan } from "../../../tools/real/reproduce/plan.ts"
import { createPlan } from "../../../tools/real/reproduce/planner.ts"
import { fileIn, toyRoot } from "../toy-io.ts"

const root = toyRoot()

export type WrittenStep = readonly [action: string, choice: object]

const asOnRealServers = { producer: "givesUp", acks: ["all", "1", "0"], produceRequests: 1, autoLeaderRebalance: false }

/** Two brokers with one partition, in which only faults and requests are steps. */
export function traceFile(
  property: string,
  steps: readonly WrittenStep[],
  kafka: object = {},
  more: object = {},
): string {
  const topics = { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 } }
  const config = {
    kafka: { brokers: 2, topics, consumer: "idle", ...asOnRealServers, ...kafka },
    start: "settled",
    prompt: ["clients", "control", "fetches", "checkpoints"],
    budgets: { ...noKraftBudgets, brokerCrashes: 2, records: 1, cuts: 4, controllerFailovers: 1 },
    ...more,
  }
  const trace = { model: "kraft", property, config, steps: steps.map(([action, choice]) => ({ action, choice })) }
  return fileIn(root, "staged.yaml", JSON.stringify(trace))
}

export const traceOf = (...parts: Parameters<typeof traceFile>): Trace => readTrace(traceFile(...parts), systems)

export const fails = (broker: number): readonly WrittenStep[] => [
  ["CrashBroker", { broker }],
  ["ExpireLostSession", { broker }],
]

/** Broker 2 misses a record, and is elected. */
export const uncleanElection: readonly WrittenStep[] = [
  ...fails(2),
  ["Produce", { client: 1, partition: "orders-0", acks: "all" }],
  ...fails(1),
  ["RestartBroker", { broker: 2 }],
  ["RegisterBroker", { broker: 2 }],
]

export function requirePlan(trace: Trace, release?: string): ReproductionPlan {
  const plan = createPlan(trace, release)
  if (isObstacle(plan)) throw new Error(`step ${plan.step}: ${plan.reason}`)
  return plan
}
