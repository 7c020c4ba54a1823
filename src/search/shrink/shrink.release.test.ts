import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

const manyFaults = `
model: cluster
about: A client of Kafka 3.0.0 and a recreated topic, among many faults that do not matter
knownBugs: all
otherBudgets: 0
config:
  zookeeper: { servers: 1 }
  kafka:
    lastSeenEpoch: always
    topics: { invoices: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 0 } }
  start: restarted
  budgets: { preferredElections: 2, brokerCrashes: 4, controllerMoves: 3, serverCrashes: 2, topicsDeleted: 1, missingTopicsCreated: 1 }
vary:
  size: [{ kafka.brokers: 3 }]
`

test("a counterexample loses the faults that do not matter", () => {
  const words = ["check", fileIn(toyRoot(), "faults.yaml", manyFaults), "--property", "clients-recover", "--json"]
  const [violation] = JSON.parse(quorate(packageRoot, words, {}, undefined, systems).out).violations
  expect(violation.shrunkFrom).toBeGreaterThan(60)
  expect(violation.length).toBeLessThanOrEqual(30)
})
