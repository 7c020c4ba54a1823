import { describe, expect, test } from "vitest"
import { exhaustive, propertiesNamed, replay } from "../../src/engine/index.ts"
import type { Step } from "../../src/engine/model.ts"
import type { Scenario } from "../../src/formats/spec/scenario.ts"
import { scenarioOf } from "../../test/helpers/properties/exemption-mutants.ts"
import { findRecordBehindStaleOffset } from "./stale-offsets.ts"
import type { KafkaClusterState } from "./stored-partitions.ts"

const prompt = ["clients", "control", "fetches", "checkpoints"]
const modes = [
  { model: "cluster", more: { zookeeper: { servers: 1 }, prompt: [...prompt, "zookeeper"] } },
  { model: "kraft", more: { prompt } },
]

describe.each(modes)("$model: a topic is recreated under a consumer", ({ model: name, more }) => {
  function recreating(records: number, offsetReset = "earliest", exists = false) {
    const topics = { orders: { replicationFactor: 1, minInsyncReplicas: 1, exists } }
    const kafka = { brokers: 1, acks: ["all"], offsetReset, topics }
    const budgets = { records, topicsDeleted: 1, topicsCreated: 2 }
    return scenarioOf({ model: name, config: { start: "settled", kafka, budgets, ...more } })
  }

  function search(records: number) {
    const { model, properties } = recreating(records)
    return exhaustive(model, propertiesNamed(properties, ["consumers-skip-nothing"]))
  }

  /** What the last of these actions skips. */
  function skippedBy(...actions: readonly string[]) {
    const { model } = recreating(4)
    const choices: Readonly<Record<string, object>> = {
      Produce: { client: 1, partition: "orders-0", acks: "all" },
      RequestMetadata: { client: 1, broker: 1 },
      DeleteTopic: { topic: "orders", ...(name === "cluster" && { broker: 1 }) },
      CreateTopic: { topic: "orders", startIndex: 0, ...(name === "cluster" && { broker: 1 }) },
    }
    const steps = ["CreateTopic", "RequestMetadata", ...actions].map(
      (action): Step => ({ action, choice: choices[action] ?? { client: 1, partition: "orders-0" } }),
    )
    const states = replay(model, steps).states as readonly KafkaClusterState[]
    expect(states).toHaveLength(steps.length + 1)
    return findRecordBehindStaleOffset(...(states.slice(-2) as [KafkaClusterState, KafkaClusterState]))
  }

  const recreate = ["DeleteTopic", "CreateTopic"]
  const readOne = ["Produce", "Consume"]

  test("it skips a record even if no later one arrives", () => {
    expect(search(2).violation?.where).toMatchObject({ offset: 0, record: 2, staleOffset: 1 })
  })

  test("it skips nothing if only one of the topics gets a record", () => {
    expect(search(1).verdict).toBe("holds")
  })

  test("a read from the stale offset is a skip", () => {
    expect(skippedBy(...readOne, ...recreate, "Produce", ...readOne)).toMatchObject({ record: 2 })
  })

  test("an offset beyond the log end is no skip yet", () => {
    expect(skippedBy(...readOne, ...readOne, ...recreate, "Produce")).toBeNull()
  })

  test("a validation that goes back to the log end skips the records before it", () => {
    const skipped = skippedBy(...readOne, ...readOne, ...recreate, "Produce", "ValidatePosition")
    expect(skipped).toMatchObject({ record: 3, staleOffset: 1 })
  })

  test("a consumer that goes back while the topic is empty skips nothing", () => {
    expect(skippedBy(...readOne, ...recreate, "ValidatePosition", "Produce")).toBeNull()
    expect(skippedBy(...readOne, ...recreate, "ValidatePosition", ...readOne)).toBeNull()
  })

  test("the skip is an allowed outcome with auto.offset.reset=latest", () => {
    const { model, properties } = recreating(2, "latest")
    const report = exhaustive(model, propertiesNamed(properties, ["a-stale-offset-skips-a-record"]))
    expect(report.properties).toMatchObject([{ verdict: "reached" }])
  })

  test("a note says if the epochs at the start hide the skip", () => {
    const notesOf = ({ system, config, model }: Scenario) => system.notes?.(config, model)
    expect(notesOf(recreating(2))).toEqual([])
    expect(notesOf(recreating(2, "earliest", true))).toHaveLength(name === "kraft" ? 1 : 0)
  })
})
