import { expect, test } from "vitest"
import {
  combined,
  compose,
  described,
  interpretOne,
  kraftNodes,
  threeReplicas,
} from "../../../test/helpers/survive/operator-files.ts"
import type { ClusterOverrides } from "../../deployment/interpret/cluster-overrides.ts"
import { findAdvice } from "./advice.ts"

function advice(given: ClusterOverrides, ...files: readonly string[]) {
  const { layout, kind } = interpretOne(files, { ...(files.length === 0 && { controllers: 3 }), ...given })
  return findAdvice(layout, kind, given.uncleanElection ? 5 : 1)
}

test("two copies that are both needed: a third one lets writes go on without a broker", () => {
  const found = advice({ replicationFactor: 2 })
  expect(found?.change).toBe("replication factor 3")
  expect(found?.gains).toContainEqual({ fails: "1 broker", what: "writes" })
})

test("three copies that are all needed: a lower min.insync.replicas is enough", () => {
  expect(advice({ minInsyncReplicas: 3 })?.change).toBe("min.insync.replicas=2")
})

test("two controllers survive no failure, so that three are better", () => {
  expect(advice({ controllers: 2 })).toMatchObject({ change: "3 controllers", costs: [] })
})

test("unclean election is turned off, because brokers that fail and come back then lose nothing", () => {
  expect(advice({ uncleanElection: true })).toMatchObject({
    change: "unclean.leader.election.enable=false",
    keepsRecords: true,
  })
})

test("a cluster that survives every single failure needs no change", () => {
  expect(advice({ brokers: 4 })).toBeNull()
})

test("a single combined node needs brokers, copies and controllers at once", () => {
  const node = compose(kraftNodes([combined], () => ({ KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1 })))
  expect(advice({}, node)?.change).toBe("3 controllers on 3 brokers, and replication factor 3")
})

test("consumer groups with one copy of their offsets get three", () => {
  const nodes = kraftNodes([combined, combined, combined], () => ({
    ...threeReplicas,
    KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1,
  }))
  const found = advice({}, compose(nodes))
  expect(found?.change).toBe("replication factor 3 for __consumer_offsets")
  expect(found?.gains).toContainEqual({ fails: "1 broker", what: "groups" })
})

test("an ISR at its minimum needs no new setting", () => {
  const topic = described("orders", "min.insync.replicas=2", "1,2,3/1,2", "2,3,1")
  expect(advice({ controllers: 3 }, topic)?.change).toBe("all brokers running and all replicas in sync")
})

test("more controllers do not help two racks, because they too are in these racks", () => {
  expect(advice({ brokers: 4, racks: 2 })).toBeNull()
})
