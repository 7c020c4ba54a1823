import { expect, test } from "vitest"
import { propertiesNamed, retrace } from "../../src/engine/index.ts"
import { withAllowedLosses } from "../../src/formats/spec/allowed-losses.ts"
import { scenarioOf } from "../../test/exemption-mutants.ts"

const partition = "orders-0"
const produce = { action: "Produce", choice: { client: 1, partition, acks: "all" } }
const lookUp = { action: "LookUpLatestOffset", choice: { client: 1, partition } }
const onBroker = (action: string, broker: number) => ({ action, choice: { broker } })

test("a record that an unclean winner lacks is exempt even if retention has deleted it before", () => {
  const { system, model, properties, allowedLosses } = scenarioOf({
    model: "kraft",
    config: {
      start: "settled",
      prompt: ["clients", "control", "fetches", "checkpoints"],
      kafka: { brokers: 2, topics: { orders: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } } },
      budgets: { records: 1, retentions: 1, offsetLookups: 2, controlledShutdowns: 2, uncleanElections: 1 },
    },
  })
  const steps = [
    ...[
      onBroker("ShutDownBroker", 2),
      produce,
      { action: "DeleteOldRecord", choice: { broker: 1, partition } },
      lookUp,
    ],
    ...[onBroker("ShutDownBroker", 1), onBroker("RestartBroker", 2), onBroker("RegisterBroker", 2)],
    ...[{ action: "ElectUncleanLeader", choice: { partition } }, lookUp],
  ]
  const trace = { property: "latest-offsets-never-fall", steps }
  const strict = propertiesNamed(properties, [trace.property])
  expect(retrace(model, strict, trace)?.where).toMatchObject({ before: 1, latest: 0 })
  expect(retrace(model, withAllowedLosses(system, model, strict, allowedLosses), trace)).toBeUndefined()
})
