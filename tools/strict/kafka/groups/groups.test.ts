import { expect, test } from "vitest"
import { generateCalls } from "../../core/cases.ts"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { type CommandCall, collectCommands } from "../../core/feature.ts"
import { simulate } from "../../core/simulate.ts"
import { kafkaModel } from "../index.ts"
import type { KafkaCapabilities } from "../state.ts"
import { classicGroups } from "./classic/index.ts"
import { consumerGroups } from "./consumer/index.ts"
import { committedOffsets } from "./offsets.ts"

const versions = {
  FindCoordinator: [0, 6],
  JoinGroup: [0, 9],
  SyncGroup: [0, 5],
  Heartbeat: [0, 4],
  LeaveGroup: [0, 5],
} as const

const commands = collectCommands(kafkaModel.features)

function* run(calls: readonly CommandCall[]): ExchangeSteps {
  const state = yield* kafkaModel.begin({ brokers: 3, versions, levels: {} })
  for (const call of calls) yield* commands.get(call.command)?.perform(state, call) ?? []
}

test.for([committedOffsets, classicGroups, consumerGroups])(
  "25 runs of $name check each of its rules, and each request has a right answer",
  (feature) => {
    const checked = new Set<string>()
    for (let seed = 0; seed < 25; seed++)
      for (const { exchange } of simulate(
        run(generateCalls(collectCommands([feature]), seed)),
        (count) => seed % count,
      ))
        for (const [{ name }] of exchange.expect) checked.add(name)
    expect(Object.keys(feature.rules).filter((name) => !checked.has(name))).toEqual([])
  },
)

test.for<[string, number, KafkaCapabilities["levels"], string | undefined]>([
  ["Kafka 3.9 with ZooKeeper", 0, {}, "group.version 1"],
  ["Kafka 4 with the feature off", 1, { "metadata.version": 25 }, "group.version 1"],
  ["Kafka 4", 1, { "metadata.version": 25, "group.version": 1 }, undefined],
  ["a server without features", 1, {}, undefined],
])("tells whether %s offers groups of KIP-848", ([, last, levels, lacking]) => {
  const offer = { brokers: 1, versions: { ...versions, ConsumerGroupHeartbeat: [0, last] as const }, levels }
  expect(consumerGroups.lacks?.(offer)).toBe(lacking)
})
