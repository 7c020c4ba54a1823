// The events of an incident, as `serve` and `replay --real` take them.

import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { vocabularies } from "../../src/incidents/events/vocabularies.ts"
import { loadIncident } from "../../src/incidents/load.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { createDocument, readDocument } from "../../src/support/yaml/document.ts"
import { chooseRealSubject } from "../../tools/real/cli/real-subject.ts"
import { isObstacle } from "../../tools/real/reproduce/plan.ts"
import { createPlan } from "../../tools/real/reproduce/planner.ts"
import { planOrSubstitute } from "../../tools/real/reproduce/substitute.ts"
import { clusterUsages } from "../../tools/serve/faults/usages.ts"
import { ensembleUsages } from "../../tools/serve/zookeeper/usages.ts"
import { recommended } from "../helpers/incidents.ts"
import { fileIn, quorate, quorateLive, toyRoot } from "../helpers/toy-io.ts"

const root = toyRoot()
const save = (file: object) => fileIn(root, "incident.yaml", JSON.stringify(recommended(file), null, 1))
const replay = (file: object) => quorate(packageRoot, ["replay", save(file)], { width: 1_000 }, undefined, systems)
const load = (file: object) => loadIncident(readDocument(save(file)), { systems, overrides: [], root: packageRoot })
const kraft = (events: readonly unknown[]) => ({ model: "kraft", config: { kafka: { topics: ["orders"] } }, events })

test.each([
  ["kraft", clusterUsages],
  ["zookeeper", ensembleUsages],
])("each command of serve is an event of %s, or is said to need serve", (model, usages) => {
  for (const [usage] of Object.values(usages)) {
    const [name = ""] = usage.split(" ")
    if (vocabularies.get(model)?.words.some((word) => word.usage.split(" ")[0] === name)) continue
    expect(replay({ model, events: [name] }).err).toContain("which only serve has")
  }
})

test.each(["kraft", "cluster"])("an incident of %s has a plan for real servers if it loses a record", (model) => {
  const config = { kafka: { topics: ["orders"], "unclean.leader.election.enable": true } }
  const events = ["write", "crash 3", "write", "crash 2", "crash 1", "restart 3"]
  expect(createPlan(chooseRealSubject(load({ model, config, events })).trace)).toHaveProperty("plannedMoves")
})

test("--real starts no server for an incident that loses nothing", async () => {
  const { code, out } = await quorateLive(
    packageRoot,
    ["replay", save(kraft(["write"])), "--real"],
    { width: 1_000 },
    systems,
  )
  expect([code, out]).toEqual([2, expect.stringContaining("there is nothing to reproduce")])
})

test("--real does not deny a loss that it cannot look for", () => {
  const { obstacle } = chooseRealSubject(load(kraft([["write acks=1", "lose-tail 1"]])))
  expect(obstacle).toContain("r1 is lost, but")
})

test("real servers get the partitions of a reduced cluster under new numbers", () => {
  const kafka = { brokers: 3, topics: { orders: { partitions: 100, replicationFactor: 1 } } }
  const document = createDocument(
    {
      model: "kraft",
      config: { kafka },
      property: "a-lost-disk-costs-an-acknowledged-record",
      events: ["write orders-70", "lose-disk 2"],
    },
    "incident",
  )
  const { plan } = planOrSubstitute(loadIncident(document, { systems, overrides: [], root: packageRoot }))
  expect([isObstacle(plan), plan.notes?.[0]]).toEqual([false, expect.stringMatching(/orders-70 is orders-\d\b/)])
})
