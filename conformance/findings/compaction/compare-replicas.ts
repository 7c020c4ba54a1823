import { setTimeout as sleep } from "node:timers/promises"
import type { WireBatch } from "../../../tools/wire/kafka/records/batch.ts"
import type { FindingResult, FindingRunOptions } from "../finding.ts"
import { type KafkaFixture, withFixture } from "../fixture.ts"
import type { KeyedTopic } from "./keyed-topic.ts"

const brokers = [1, 2, 3]

const settings = {
  "min.insync.replicas": 1,
  "auto.leader.rebalance.enable": false,
  "replica.fetch.backoff.ms": 200,
  "broker.heartbeat.interval.ms": 500,
  "log.cleaner.backoff.ms": 300,
}

/** The settings of a topic that is cleaned within a second. */
export const eagerCompaction = { "cleanup.policy": "compact", "segment.ms": 500, "min.cleanable.dirty.ratio": 0 }

export const hasOffset = (log: readonly WireBatch[], offset: number): boolean =>
  log.some(({ records }) => records.some((record) => record.offset === offset))

/** It waits, because a fetch that is still held by the leader would replicate the next record. */
export async function pauseFollower({ cluster }: KafkaFixture, broker: number): Promise<void> {
  cluster.processes.pause(`${broker}`)
  await sleep(2000)
}

/** Runs steps on three brokers, of which broker 1 is the controller. Then each broker leads in turn, and a consumer reads the topics. */
export function compareReplicas(
  attempt: FindingRunOptions,
  runSteps: (fixture: KafkaFixture) => Promise<readonly KeyedTopic[]>,
): Promise<FindingResult> {
  const plan = { brokers, controllers: [1], settings }
  return withFixture(attempt, plan, async (fixture) => {
    const rows = await Promise.all((await runSteps(fixture)).map(readFromEach))
    const diverged = rows.filter(([, ...reads]) => new Set(reads).size > 1).map(([topic]) => topic)
    const head = ["read_committed, from", ...brokers.map((broker) => `broker ${broker}`)]
    return {
      isViolated: diverged.length > 0,
      logs: [head, ...rows].map(formatRow),
      result: [diverged.length > 0 ? `In-sync replicas disagree on: ${diverged.join(", ")}.` : "All replicas agree."],
    }
  })
}

async function readFromEach(topic: KeyedTopic): Promise<readonly string[]> {
  const row = [topic.name]
  for (const broker of brokers) {
    await topic.elect(broker)
    row.push(await topic.read(broker))
  }
  return row
}

const formatRow = (cells: readonly string[]): string =>
  cells
    .map((cell, index) => cell.padEnd(index === 0 ? 28 : 20))
    .join("")
    .trimEnd()
