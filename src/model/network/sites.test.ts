import { expect, test } from "vitest"
import { clusterOf } from "../../../test/helpers/clusters/cluster.ts"
import { applyStep, enabledSteps, initialState } from "../../engine/index.ts"
import { kraftCluster, kraftClusterConfig } from "../../library/models.ts"
import { clusterConfig } from "../zk-mode/index.ts"

const sites = { north: { processes: ["zk1", "broker1"] }, south: { processes: ["broker2"], cuts: 0 } }
const model = clusterOf({
  zookeeper: { servers: 1 },
  kafka: { brokers: 2, clients: 0, topics: { orders: { replicationFactor: 2 } } },
  sites,
})
const start = initialState(model)
/** The state after a step of one site. */
function after(state: typeof start, action: string, site: string): typeof start {
  const next = applyStep(model, state, { action, choice: { site } })
  if (next === undefined) throw new Error(`${action} is not possible`)
  return next
}
const namesIn = (state: typeof start) =>
  enabledSteps(model, state).flatMap(({ action, choice }) =>
    action.endsWith("Site") || action === "HealLink" ? [`${action} ${(choice as { site: string }).site}`] : [],
  )

test("a site is cut off in one step, and connected again in one", () => {
  expect(namesIn(start)).toEqual(["CutSite north", "FailSite north", "FailSite south"])
  const cut = after(start, "CutSite", "north")
  expect(cut.links).toMatchObject({ "zk1>broker1": true, "zk1>broker2": false, "broker2>broker1": false })
  // With two sites, the border of one is the border of the other.
  expect(namesIn(cut)).toEqual(["HealSite north", "HealSite south", "FailSite north", "FailSite south"])
  expect(after(cut, "HealSite", "north").links).toEqual(start.links)
})

test("all processes of a site crash in one step, whatever else may crash", () => {
  const failed = after(start, "FailSite", "north")
  expect([failed.brokers[1]?.status, failed.brokers[2]?.status, failed.servers[1]?.up]).toEqual([
    "crashed",
    "up",
    false,
  ])
  expect(failed.budgets).toMatchObject({ brokerCrashes: 0, serverCrashes: 0 })
})

test("a process that does not exist, or is in two sites, is refused", () => {
  const parse = (...processes: string[]) =>
    clusterConfig.safeParse({ sites: { a: { processes }, b: { processes: ["zk1"] } } })
  expect(parse("broker9").error?.issues[0]).toMatchObject({
    path: ["sites", "a", "processes", 0],
    message: expect.stringContaining("found broker9"),
  })
  expect(parse("zk1").error?.issues[0]?.message).toBe("zk1 is in two sites, or twice in one")
  expect(parse("broker1").success).toBe(true)
})

/** The states before and after the failure of a site that has only the active controller. */
function failController(grain: string) {
  const kraft = kraftCluster(
    kraftClusterConfig.parse({
      kraft: { grain },
      kafka: { brokers: 1, topics: { orders: { replicationFactor: 1, minInsyncReplicas: 1 } } },
      sites: { north: { processes: ["controller"] } },
      budgets: { controllerFailovers: 0, controllerCrashes: 0 },
    }),
  )
  const before = initialState(kraft)
  return { before, failed: applyStep(kraft, before, { action: "FailSite", choice: { site: "north" } }) }
}

test("without voters, another controller takes over when the site of `controller` fails", () => {
  const { before, failed } = failController("log")
  expect(failed?.controller.epoch).toBe(before.controller.epoch + 1)
})

test.each(["voters", "raft"])("%s: the active voter crashes with the site of `controller`", (grain) => {
  const { before, failed } = failController(grain)
  const crashed = Object.entries(failed?.quorum ?? {}).filter(([, { isUp }]) => !isUp)
  expect(crashed.map(([voter]) => Number(voter))).toEqual([before.controller.voter])
})
