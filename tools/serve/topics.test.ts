import { expect, test } from "vitest"
import { served } from "../../test/helpers/serve/served.ts"
import { errorCode } from "../wire/kafka/errors.ts"
import { offeredApis } from "./apis/index.ts"

const commit = (name: string) => ({ groupId: "g", topics: [{ name, partitions: [{ committedOffset: 1n }] }] })

test("an internal topic appears with the first search for its coordinator, also after a deletion", async () => {
  const { call, cluster } = await served({}, [])
  const names = async () => (await call(1, "Metadata", { topics: null }))?.topics.map(({ name }) => name)
  for (const _round of [1, 2]) {
    expect(await names()).toEqual(["orders"])
    expect(await call(1, "FindCoordinator", { key: "g" })).toMatchObject({ errorCode: 0, nodeId: 2 })
    expect([await names(), cluster.committedOffsets("g")]).toEqual([["orders", "__consumer_offsets"], {}])
    await call(2, "OffsetCommit", commit("orders"))
    expect(cluster.committedOffsets("g")).toEqual({ "orders-0": 1 })
    await call(1, "DeleteTopics", { topicNames: ["__consumer_offsets"] })
  }
})

test("the replication factors of a single broker's Compose file work on three brokers", async () => {
  const set = {
    "offsets.topic.replication.factor": 1,
    "transaction.state.log.replication.factor": 1,
    "default.replication.factor": 1,
  }
  const { call, cluster, write } = await served({ set })
  await call(2, "OffsetCommit", commit("orders"))
  const producer = await call(3, "InitProducerId", { transactionalId: "t", transactionTimeoutMs: 1000 })
  expect([cluster.committedOffsets("g"), producer?.errorCode, await write("a")]).toEqual([{ "orders-0": 1 }, 0, 0])
})

test.each(["toString", "__proto__"])("a topic can be named %s", async (name) => {
  const { call, cluster } = await served()
  await call(1, "CreateTopics", { topics: [{ name, numPartitions: 1, replicationFactor: 3 }] })
  await cluster.produce(name, { value: "a" })
  await call(2, "OffsetCommit", commit(name))
  const join = {
    groupId: "h",
    memberId: "m",
    rebalanceTimeoutMs: 9000,
    subscribedTopicNames: [name],
    topicPartitions: [],
  }
  expect((await call(2, "ConsumerGroupHeartbeat", join))?.assignment?.topicPartitions).toHaveLength(1)
  for (const command of ["crash 2", "restart 2"]) cluster.run(command)
  expect([cluster.records(name).length, cluster.committedOffsets("g")]).toEqual([1, { [`${name}-0`]: 1 }])
  expect(await call(1, "DeleteTopics", { topicNames: [name] })).toMatchObject({ responses: [{ errorCode: 0 }] })
})

test("a repeated name, a reserved name and a stray cursor are invalid requests", async () => {
  const { call } = await served()
  const invalid = [{ errorCode: errorCode("INVALID_REQUEST") }]
  const more = { name: "orders", count: 2 }
  expect(await call(1, "DeleteTopics", { topicNames: ["orders", "orders"] })).toMatchObject({ responses: invalid })
  expect(await call(1, "CreatePartitions", { topics: [more, more] })).toMatchObject({ results: invalid })
  expect(await call(1, "CreateTopics", { topics: [{ name: "__cluster_metadata" }] })).toMatchObject({ topics: invalid })
  expect(await call(1, "DescribeTopicPartitions", { topics: [more], cursor: { topicName: "a" } })).toMatchObject({
    topics: invalid,
  })
  expect(await call(1, "Metadata", { topics: [more], includeTopicAuthorizedOperations: true })).toMatchObject({
    topics: [{ partitions: [{}], topicAuthorizedOperations: 3576 }],
  })
})

test("API versions follow the release, and Produce is listed from 0 on", async () => {
  const { call, server } = await served()
  const versions = (version: string) =>
    (["Metadata", "CreateTopics", "DescribeTopicPartitions"] as const).map((api) =>
      offeredApis({ ...server.plan, version })
        .get(api)
        ?.versions.join("-"),
    )
  expect(["3.3.0", "3.9.1", "4.4.0"].map(versions)).toEqual([
    ["0-12", "0-7", undefined],
    ["0-12", "0-7", "0-0"],
    ["0-13", "2-7", "0-0"],
  ])
  expect((await call(1, "ApiVersions", {}, 2))?.apiKeys[0]).toEqual({ apiKey: 0, minVersion: 0, maxVersion: 13 })
  expect(await call(1, "ApiVersions", { clientSoftwareName: "a b" })).toMatchObject({
    errorCode: errorCode("INVALID_REQUEST"),
  })
})

test("the status names the coordinators before their topics exist, also after a crash", async () => {
  const { cluster } = await served({}, [])
  expect(cluster.status().coordinators).toEqual({ groups: 2, transactions: 3 })
  cluster.crash(2)
  const { coordinators, partitions } = cluster.status({ internal: true })
  expect([Object.keys(partitions), coordinators]).toEqual([["orders-0"], { groups: 3, transactions: 3 }])
  expect(coordinators).toEqual({
    groups: cluster.coordinatorOf("groups"),
    transactions: cluster.coordinatorOf("transactions"),
  })
})
