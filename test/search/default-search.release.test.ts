import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { buildScenario } from "../../src/formats/spec/scenario.ts"
import { search } from "../../src/library/search.ts"
import { parseText } from "../../src/support/yaml/document.ts"

const twoBrokers = (unclean: string) => `
model: cluster
about: A follower falls behind, and then its leader fails
otherBudgets: 0
config:
  zookeeper: { servers: 1 }
  kafka:
    brokers: 2
    acks: [all]
    uncleanElection: "${unclean}"
    topics: { orders: { replicationFactor: 2, minInsyncReplicas: 1 } }
  start: settled
  budgets: { brokerCrashes: 2, slowFollowers: 1, records: 1 }
properties: [acknowledged-records-survive]
run: { runs: 500, depth: 80 }
`

const searched = (unclean: string, seed: number) =>
  search(buildScenario(parseText(twoBrokers(unclean), "two.yaml"), systems), { seed })

test.each([1, 2, 3, 4, 5])("an unclean election of two brokers loses a record (seed %d)", (seed) => {
  const { violation } = searched("on", seed)
  expect(violation?.property).toBe("acknowledged-records-survive")
  expect(violation?.steps.map(({ action }) => action)).toEqual(expect.arrayContaining(["Produce", "CrashBroker"]))
})

test("without it, the same search passes", () => {
  expect(searched("off", 1).verdict).toBe("passed")
})
