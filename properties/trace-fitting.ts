import { sameData } from "../src/engine/data.ts"
import type { Narrowing, TraceFitting } from "../src/formats/spec/system.ts"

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
  sizes: ["kafka.brokers", "kafka.topics.orders.replicationFactor", "transactions.application"],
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
