import { expect, test } from "vitest"
import { scenarioWith } from "../../../test/helpers/model/small-configs.ts"
import { drawDiagram } from "../picture/picture.ts"
import { buildTimeline } from "./timeline.ts"

const crash = { action: "CrashBroker", choice: { broker: 1 } }
const write = { action: "Produce", choice: { client: 1, partition: "orders-0", acks: "all" } }

test.each(["kraft", "cluster"])("a trace of %s explains records only if it has one", (name) => {
  const { model } = scenarioWith(name, { start: "settled", budgets: { brokerCrashes: 1, records: 1 } })
  for (const build of [buildTimeline, drawDiagram]) {
    expect(build(model, { steps: [crash], where: {} }).legend).toMatch(/^(?!.*r1).*leads: acts as the leader/)
    expect(build(model, { steps: [write, crash], where: {} }).legend).toContain("r1, r2: records. leads")
  }
})
