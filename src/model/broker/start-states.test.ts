import { expect, test } from "vitest"
import { initialState } from "../../engine/index.ts"
import { kraftCluster, kraftClusterConfig } from "../kraft/index.ts"
import { cluster, clusterConfig } from "../zk-mode/index.ts"

test.each(["settled", "restarted"])("in a cluster that starts %s, every client knows every broker", (start) => {
  const config = { start, kafka: { brokers: 4, clients: 2, topics: { orders: {} } } }
  const states = [
    initialState(cluster(clusterConfig.parse(config))),
    initialState(kraftCluster(kraftClusterConfig.parse(config))),
  ]
  const known = states.flatMap(({ clients }) => Object.values(clients).map(({ metadata }) => metadata?.brokers.join()))
  expect(known).toEqual(["1,2,3,4", "1,2,3,4", "1,2,3,4", "1,2,3,4"])
})
