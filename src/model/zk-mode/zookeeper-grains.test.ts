import { describe, expect, test } from "vitest"
import { bootstrapAnswersAgree } from "../../../properties/kafka/bootstrap-answers-agree.ts"
import { clusterOf, runUntil } from "../../../test/helpers/clusters/cluster.ts"
import { clusterHeals } from "../../../test/helpers/properties/cluster-heals.ts"
import { applyStep } from "../../engine/walk.ts"
import type { ClusterState } from "./state.ts"

const topics = { orders: { partitions: 2, replicationFactor: 2, minInsyncReplicas: 1 } }
const kafka = { brokers: 3, topics }

/** The messages that are on their way between servers. */
const messages = ({ quorumChannels }: ClusterState) => Object.values(quorumChannels).flat()

describe.each(["zab", "server"])("a cluster on ZooKeeper with `grain: %s`", (grain) => {
  test.each(["cold", "settled", "restarted"])("comes to rest with `start: %s`", (start) => {
    const model = clusterOf({ start, zookeeper: { servers: 3, grain }, kafka })
    const rest = runUntil(model, model.initial)
    expect(clusterHeals.broken(rest)).toBeNull()
    expect(bootstrapAnswersAgree.broken(rest)).toBeNull()
  })

  test("recovers when ZooKeeper loses its leader", () => {
    const model = clusterOf({ zookeeper: { servers: 3, grain }, kafka }, { serverCrashes: 1 })
    const crashed = applyStep(model, model.initial, { action: "CrashServer", choice: { server: 3 } }) as ClusterState
    const without = runUntil(model, crashed)
    expect(without.servers[2]).toMatchObject({ role: "leading", currentEpoch: 2 })
    expect(clusterHeals.broken(runUntil(model, without, { healing: true }))).toBeNull()
  })

  test("has no messages between servers with `prompt: [zookeeper]`, and all servers have applied the change", () => {
    const given = { prompt: ["zookeeper"], zookeeper: { servers: 3, grain }, kafka }
    const model = clusterOf(given, { sessionExpiries: 1 })
    const expired = applyStep(model, model.initial, { action: "ExpireSession", choice: { client: "broker1" } })
    expect(expired && messages(expired)).toEqual([])
    const { servers } = expired as ClusterState
    for (const { tree } of Object.values(servers)) expect(tree.nodes["/brokers/ids/1"]).toBeUndefined()
    const later = clusterOf({ ...given, prompt: [] }, { sessionExpiries: 1 })
    const begun = applyStep(later, later.initial, { action: "ExpireSession", choice: { client: "broker1" } })
    expect(begun && messages(begun)).not.toEqual([])
  })
})
