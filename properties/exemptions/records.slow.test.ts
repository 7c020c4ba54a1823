import { expect, test } from "vitest"
import { exhaustive, propertiesNamed, retrace } from "../../src/engine/index.ts"
import { type AllowedLosses, withAllowedLosses } from "../../src/formats/spec/allowed-losses.ts"
import { electsLastKnownLeader, scenarioOf } from "../../test/helpers/properties/exemption-mutants.ts"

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

test("a record that an unclean winner lacks is exempt even if no disk has it any more", () => {
  const { system, model, properties, allowedLosses } = scenarioOf({
    model: "kraft",
    config: {
      start: "settled",
      prompt: ["clients", "control", "fetches", "checkpoints"],
      kafka: { brokers: 2, topics: { orders: { replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0 } } },
      budgets: { records: 1, lostDisks: 2, controlledShutdowns: 2, uncleanElections: 1 },
    },
  })
  const steps = [
    produce,
    ...[2, 1].flatMap((broker) => [onBroker("ShutDownBroker", broker), onBroker("RestartBrokerWithoutDisk", broker)]),
    onBroker("RegisterBroker", 1),
    { action: "ElectUncleanLeader", choice: { partition } },
  ]
  const trace = { property: "acknowledged-records-survive", steps }
  const strict = propertiesNamed(properties, [trace.property])
  expect(retrace(model, strict, trace)?.steps).toHaveLength(7)
  expect(retrace(model, withAllowedLosses(system, model, strict, allowedLosses), trace)).toBeUndefined()
})

test("an unclean winner lacks the copy that it deletes for an earlier reassignment", () => {
  const { system, model, properties, allowedLosses } = scenarioOf({
    model: "kraft",
    config: {
      start: "returning",
      kraft: { secondReassignment: "replaces" },
      prompt: ["clients", "fetches", "checkpoints"],
      kafka: { brokers: 2, topics: { orders: { replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 } } },
      budgets: { records: 1, reassignments: 3, brokersRemoved: 1, uncleanElections: 1 },
    },
  })
  const reassign = (from: number, to: number) => ({ action: "ReassignReplica", choice: { partition, from, to } })
  const read = (broker: number, upTo: string) => ({ action: "ReadMetadata", choice: { broker, upTo } })
  const commit = { action: "CommitMetadata", choice: {} }
  const steps = [
    ...[
      onBroker("RegisterBroker", 1),
      commit,
      onBroker("LearnRegistration", 1),
      read(1, "newest"),
      onBroker("SendHeartbeat", 1),
    ],
    ...[reassign(2, 1), commit, read(1, "newest"), reassign(1, 2), read(2, "newest"), reassign(2, 1), produce],
    ...[onBroker("RemoveBroker", 2), onBroker("ExpireLostSession", 2)],
    ...[{ action: "ElectUncleanLeader", choice: { partition } }, commit, read(1, "next")],
  ]
  const trace = { property: "acknowledged-records-survive", steps }
  const strict = propertiesNamed(properties, [trace.property])
  expect(retrace(model, strict, trace)?.steps).toHaveLength(steps.length)
  expect(retrace(model, withAllowedLosses(system, model, strict, allowedLosses), trace)).toBeUndefined()
})

test.each(["kraft", "cluster"])("in %s, an automatic unclean election is exempt only under its own key", (name) => {
  const kafka = {
    brokers: 2,
    acks: ["all"],
    consumer: "idle",
    uncleanElection: "on",
    topics: { orders: { replicationFactor: 2, minInsyncReplicas: 1 } },
  }
  const prompt = ["clients", "control", "fetches", "checkpoints"]
  const config = {
    start: "settled",
    kafka,
    prompt,
    ...(name === "cluster" && { zookeeper: { servers: 1 }, prompt: [...prompt, "zookeeper"] }),
    budgets: { records: 1, controlledShutdowns: 2, uncleanElections: name === "kraft" ? 1 : 0 },
  }
  function check(allowedLosses: AllowedLosses): string {
    const { system, model, properties } = scenarioOf({ model: name, config }, { allowedLosses })
    const survive = propertiesNamed(properties, ["acknowledged-records-survive"])
    return exhaustive(model, withAllowedLosses(system, model, survive, allowedLosses)).verdict
  }
  expect(check({ uncleanElections: ["affected"] })).toBe("violated")
  expect(check({ uncleanElections: ["affected"], automaticUncleanElections: ["affected"] })).toBe("holds")
  expect(() => check({ automaticUncleanElections: ["all"] })).toThrow("cannot skip properties")
})

test("a record that is written after an unclean election must survive one unclean shutdown", () => {
  const { model, properties } = scenarioOf({
    model: "kraft",
    rules: electsLastKnownLeader,
    config: {
      start: "settled",
      prompt: ["clients", "control", "fetches", "checkpoints"],
      kafka: { brokers: 2, topics: { orders: { replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0 } } },
      budgets: { records: 2, controlledShutdowns: 2, brokerCrashes: 2, lostTails: 1, uncleanElections: 1 },
    },
  })
  const on = (broker: number, ...actions: string[]) => actions.map((action) => onBroker(action, broker))
  const steps = [
    ...on(2, "CrashBroker", "ExpireLostSession"),
    ...on(1, "ShutDownBroker"),
    ...on(2, "RestartBroker", "RegisterBroker"),
    { action: "ElectUncleanLeader", choice: { partition } },
    ...on(1, "RestartBroker", "RegisterBroker"),
    // The first request goes to the old leader.
    ...[produce, produce],
    ...on(1, "ShutDownBroker"),
    ...on(2, "CrashBroker", "ExpireLostSession", "RestartBrokerWithoutTail", "RegisterBroker"),
  ]
  const violation = retrace(model, properties, { property: "acknowledged-records-are-durable", steps })
  expect(violation?.where).toMatchObject({ offset: 0, broker: 2 })
})
