import { expect, test } from "vitest"
import { sameData } from "../../../engine/data.ts"
import {
  always,
  type ClusterState,
  cluster,
  clusterConfig,
  explore,
  kraftCluster,
  kraftClusterConfig,
  sometimes,
} from "../../../index.ts"

test("the clients of the library's models begin without a batch", () => {
  const models = [cluster(clusterConfig.parse({})), kraftCluster(kraftClusterConfig.parse({}))]
  expect(models.flatMap(({ initial }) => Object.values(initial.clients).map(({ batch }) => batch))).toEqual([
    null,
    null,
  ])
})

test.each([1, 2])("with %i produce requests, batch and sending follow the pipeline", (produceRequests) => {
  const batchesIn = ({ batch, sending = {} }: ClusterState["clients"][string]) =>
    [batch, ...Object.values(sending).map((one) => one.batch)].filter(Boolean)
  const agree = always<ClusterState>({
    name: "agree",
    says: "Both show the same batches",
    broken: ({ clients }) =>
      Object.values(clients).every((one) => sameData(batchesIn(one), one.pipeline.batches)) ? null : {},
  })
  const busy = sometimes<ClusterState>({
    name: "busy",
    says: "A client has a batch",
    reached: (_, { clients }) => Object.values(clients).some((one) => batchesIn(one).length > 0),
  })
  const config = clusterConfig.parse({
    start: "settled",
    kafka: { produceRequests, producer: "idempotent" },
    budgets: { records: 3, brokerCrashes: 1 },
  })
  expect(
    explore(cluster(config), [agree, busy], { seed: 1, runs: 10 }).properties.map(({ verdict }) => verdict),
  ).toEqual(["passed", "reached"])
})
