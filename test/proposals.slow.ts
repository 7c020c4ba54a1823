import { defineScenario, explore, extendSystems, type Rules, readScenario, systems } from "quorate"
import { expect, test } from "vitest"
import { rules as flexible } from "../examples/proposals/flexible-quorums.ts"
import { rules as majorityAcks } from "../examples/proposals/majority-acks.ts"

test("acknowledging on a majority loses a record", () => {
  const { model, properties } = defineScenario({
    model: "kraft",
    config: {
      start: "restarted",
      prompt: ["clients", "control", "checkpoints"],
      kafka: { acks: "all", topics: { orders: { replicationFactor: 3, minInsyncReplicas: 2 } } },
      budgets: { records: 1, preferredElections: 1 },
    },
    otherBudgets: 0,
    properties: ["acknowledged-records-survive"],
    rules: majorityAcks,
  })
  expect(explore(model, properties, { extraRuns: 0 }).violation?.property).toBe("acknowledged-records-survive")
})

function findViolation(file: string, rules: Rules, runs: number): string | undefined {
  const path = `${import.meta.dirname}/../examples/proposals/${file}`
  const { model, properties } = readScenario(path, extendSystems(systems, { rules }))
  return explore(model, properties, { runs, extraRuns: 0 }).violation?.property
}

test("with commits on two of five controllers, elections need four", () => {
  const electedByThree = { kraftCommitQuorum: flexible.kraftCommitQuorum }
  expect(findViolation("five-controllers.yaml", electedByThree, 1000)).toBe("committed-metadata-stays")
  expect(findViolation("five-controllers.yaml", flexible, 30)).toBeUndefined()
})

test("the same holds for five ZooKeeper servers", () => {
  const electedByThree = { zabCommitQuorum: flexible.kraftCommitQuorum }
  const electedByFour = { ...electedByThree, zabElectionQuorum: flexible.kraftElectionQuorum }
  expect(findViolation("five-servers.yaml", electedByThree, 1000)).toBe("acknowledged-writes-survive")
  expect(findViolation("five-servers.yaml", electedByFour, 30)).toBeUndefined()
})
