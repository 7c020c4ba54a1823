import { sameData } from "../src/engine/data.ts"
import type { Step } from "../src/engine/index.ts"
import type { Narrowing, TraceFitting } from "../src/formats/spec/system.ts"
import { brokerRules } from "./replaceable-rules.ts"

const atMost: Narrowing = (allowed: number, wanted: number) => Math.min(allowed, wanted)
const union: Narrowing = (allowed: string[], wanted: string[]) => [...new Set([...wanted, ...allowed])]

const subset: Narrowing = (allowed: string[], wanted: string[]) =>
  wanted.every((one) => allowed.includes(one)) ? wanted : allowed

const prefix: Narrowing = (allowed: object[], wanted: object[]) =>
  sameData(allowed.slice(0, wanted.length), wanted) ? wanted : allowed

const sameNames: Narrowing = (allowed: object, wanted: object) =>
  Object.fromEntries(Object.entries(allowed).filter(([name]) => Object.hasOwn(wanted, name)))

/** For a setting in which one value includes the runs of the others. */
const anyWithin =
  (widest: string): Narrowing =>
  (allowed: string, wanted: string) =>
    allowed === widest ? wanted : allowed

const timingNarrowings = { prompt: union, inFlight: anyWithin("either") }

const zooKeeperNarrowings = {
  "zookeeper.snapshotTransfer": anyWithin("fuzzy"),
  "zookeeper.newLeaderSteps": anyWithin("stepwise"),
  "zookeeper.election": anyWithin("fast"),
  "zookeeper.lateAnswers": anyWithin("kept"),
}

const transactionNarrowings = { "transactions.producers": prefix, "transactions.inputs": atMost }

/** For Kafka in both modes. */
export const clusterFitting: TraceFitting = {
  slowTimers: ["kafka.autoLeaderRebalance"],
  sizes: ["kafka.brokers", "kafka.brokerIds", "kafka.topics.orders.replicationFactor", "transactions.application"],
  narrowings: {
    ...timingNarrowings,
    ...zooKeeperNarrowings,
    ...transactionNarrowings,
    "kafka.clients": atMost,
    "kafka.acks": subset,
    "kafka.produceRequests": atMost,
    // It only says what `prompt: [control]` includes.
    diskReports: (allowed: string, wanted: string, { prompt }: { prompt: string[] }) =>
      prompt.includes("control") ? allowed : wanted,
  },
}

interface ZooKeeperModeTrace {
  readonly config: { readonly prompt: readonly string[] }
  readonly steps: readonly Step[]
}

/** With ZooKeeper, a session belongs to a client such as `broker2`, and an administrator's request goes to some broker. */
function toKraftStep({ action, choice }: Step): Step {
  const { broker: _, ...request } = choice as { readonly broker?: number; readonly client?: string }
  if (/^Expire.*Session$/.test(action))
    return { action, choice: { broker: Number(request.client?.replace("broker", "")) } }
  return { action, choice: /^Elect|Reassign|Replicas$|Topic$/.test(action) ? request : choice }
}

/** Most bugs of replication are older than KRaft. Their traces carry over if the controller acts within other steps. */
export const kraftFitting: TraceFitting = {
  slowTimers: ["kafka.autoLeaderRebalance"],
  ...clusterFitting,
  borrowed: {
    model: "cluster",
    rules: Object.keys(brokerRules),
    port({ config, steps }: ZooKeeperModeTrace) {
      if (!config.prompt.includes("control") || !steps.some(({ action }) => action === "HandleFetch")) return undefined
      return {
        config: { ...config, prompt: config.prompt.filter((group) => group !== "zookeeper") },
        steps: steps.map(toKraftStep),
      }
    },
  },
}

export const ensembleFitting: TraceFitting = {
  sizes: ["servers", "zookeeper.grain"],
  narrowings: { ...timingNarrowings, ...zooKeeperNarrowings, clients: atMost },
}

export const transactionsFitting: TraceFitting = {
  sizes: ["transactions.application"],
  narrowings: { ...timingNarrowings, ...transactionNarrowings },
}

export const groupsFitting: TraceFitting = {
  sizes: ["consumers.a.protocol", "consumers.a.client", "consumers.a.handler"],
  narrowings: { ...timingNarrowings, consumers: sameNames },
}

export const compactionFitting: TraceFitting = {
  sizes: ["kafka.replicationFactor"],
  narrowings: {
    prompt: union,
    "kafka.producers": prefix,
    "kafka.keys": atMost,
    "kafka.batchSize": atMost,
    "kafka.cleanupPolicy": subset,
  },
}
