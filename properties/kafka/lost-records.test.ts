import { expect, test } from "vitest"
import { type AlwaysNext, alwaysNext, exhaustive, type Model, type Property } from "../../src/engine/index.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { smallConfig } from "../mutants/small-clusters.ts"
import { systems } from "../systems.ts"

const [system] = systems.filter(({ name }) => name === "cluster")

/** The losses that a cluster is checked for, and the steps of the shortest way to one of them. */
function lossIn(name: string, kafka: object, budgets: Readonly<Record<string, number>>) {
  const prompt = ["clients", "zookeeper", "control", "checkpoints"]
  const { kafka: standard, ...rest } = smallConfig(2, 1, { records: 1, ...budgets }, { prompt }) as {
    readonly kafka: object
  }
  const config = system?.config.parse({ ...rest, kafka: { ...standard, offsetReset: "earliest", ...kafka } })
  const watched = system?.watched?.(config)
  const properties = (system?.properties(watched) ?? []) as readonly Property<ClusterState>[]
  const notices = properties.flatMap((one) => (one.kind === "sometimes" && one.isNotice === true ? [one] : []))
  const never = notices.flatMap(({ name: found, says, reached }): AlwaysNext<ClusterState>[] =>
    found === name ? [alwaysNext({ name, says, broken: (...step) => (reached(...step) ? {} : null) })] : [],
  )
  const { violation } = exhaustive(system?.model(watched) as Model<object> as Model<ClusterState>, never)
  return { notices: notices.map((one) => one.name), actions: violation?.steps.map(({ action }) => action) }
}

test("a record with acks=1 is lost with its leader", () => {
  expect(lossIn("a-record-with-acks-1-is-lost", { acks: ["1"] }, { brokerCrashes: 1 })).toEqual({
    notices: ["a-record-with-acks-1-is-lost"],
    actions: ["Produce", "CrashBroker", "ExpireLostSession"],
  })
})

test("a record with acks=all is lost with a disk", () => {
  const { notices, actions } = lossIn(
    "a-lost-disk-costs-an-acknowledged-record",
    { acks: ["all"] },
    { brokerCrashes: 1, lostDisks: 1, slowFollowers: 1 },
  )
  expect(notices).toEqual(["a-lost-disk-costs-an-acknowledged-record"])
  expect(actions).toContain("RestartBrokerWithoutDisk")
})

test("a lost disk costs nothing if another replica that has the record leads", () => {
  const { actions } = lossIn(
    "a-lost-disk-costs-an-acknowledged-record",
    { acks: ["all"] },
    { brokerCrashes: 1, lostDisks: 1 },
  )
  expect(actions).toBeUndefined()
})

test("a record with acks=all is lost by an unclean election", () => {
  const { notices, actions } = lossIn(
    "an-unclean-election-loses-a-record",
    { acks: ["all"], uncleanElection: "on" },
    { brokerCrashes: 1, slowFollowers: 1 },
  )
  expect(notices).toEqual(["an-unclean-election-loses-a-record"])
  expect(actions).toEqual(expect.arrayContaining(["ShrinkIsrOfSlowFollower", "CrashBroker"]))
})
