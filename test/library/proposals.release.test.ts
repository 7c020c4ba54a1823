import { defineScenario, explore, extendSystems, type Rules, readScenario, systems } from "quorate"
import { expect, test } from "vitest"
import { rules as flexible } from "../../examples/proposals/flexible-quorums.ts"
import { rules as majorityAcks } from "../../examples/proposals/majority-acks.ts"
import { expectFixed } from "../helpers/control.ts"

test("acknowledging on a majority loses a record", () => {
  const { model, properties } = defineScenario({
    model: "kraft",
    config: {
      start: "restarted",
      prompt: ["clients", "control", "checkpoints"],
      kafka: {
        acks: "all",
        retries: 0,
        "auto.leader.rebalance.enable": false,
        topics: { orders: { replicationFactor: 3, minInsyncReplicas: 2 } },
      },
      budgets: { records: 1, preferredElections: 1 },
    },
    otherBudgets: 0,
    properties: ["acknowledged-records-survive"],
    rules: majorityAcks,
  })
  expect(explore(model, properties, { extraRuns: 0 }).violation?.property).toBe("acknowledged-records-survive")
})

/** The property that the unsafe rules violate in a scenario, which the safe ones pass. */
function findViolation(file: string, unsafe: Rules, safe: Rules): string {
  const path = `${import.meta.dirname}/../../examples/proposals/${file}`
  const read = (rules: Rules) => readScenario(path, extendSystems(systems, { rules }))
  return expectFixed(read(unsafe), read(safe), { runs: 1000 }).property
}

test("with commits on two of five controllers, elections need four", () => {
  const electedByThree = { kraftCommitQuorum: flexible.kraftCommitQuorum }
  expect(findViolation("five-controllers.yaml", electedByThree, flexible)).toBe("committed-metadata-stays")
})

test("the same holds for five ZooKeeper servers", () => {
  const electedByThree = { zabCommitQuorum: flexible.kraftCommitQuorum }
  const electedByFour = { ...electedByThree, zabElectionQuorum: flexible.kraftElectionQuorum }
  expect(findViolation("five-servers.yaml", electedByThree, electedByFour)).toBe("acknowledged-writes-survive")
})
