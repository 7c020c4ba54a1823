import { expect, test } from "vitest"
import { served } from "../../test/helpers/serve/served.ts"
import { until } from "../../test/helpers/time.ts"
import { errorCode } from "../wire/kafka/errors.ts"
import { expireOffsets } from "./cleanup/offsets.ts"
import { fireTimers, runningTimers } from "./timers.ts"

const groupId = "g"
const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, committedOffset: 2n ** 53n + 1n }] }]
const modern = {
  groupId,
  memberId: "m",
  rebalanceTimeoutMs: 600_000,
  subscribedTopicNames: ["orders"],
  topicPartitions: [],
}
const unreadable = {
  groupId,
  sessionTimeoutMs: 600_000,
  rebalanceTimeoutMs: 600_000,
  protocolType: "consumer",
  protocols: [{ name: "own", metadata: Buffer.from("text") }],
}

const error = (name: Parameters<typeof errorCode>[0]) => ({ errorCode: errorCode(name) })
const ofPartition = (fields: object) => ({ topics: [{ partitions: [fields] }] })

test("an offset keeps all its bits, and ends with its topic", async () => {
  const { call } = await served()
  const fetch = () => call(2, "OffsetFetch", { groupId, topics: [{ name: "orders", partitionIndexes: [0] }] }, 7)
  await call(2, "OffsetCommit", { groupId, topics })
  expect(await fetch()).toMatchObject(ofPartition({ committedOffset: 9007199254740993n }))
  await call(1, "DeleteTopics", { topicNames: ["orders"], timeoutMs: 600_000 }, 5)
  await call(1, "CreateTopics", {
    topics: [{ name: "orders", numPartitions: 1, replicationFactor: 1 }],
    timeoutMs: 600_000,
  })
  expect(await fetch()).toMatchObject(ofPartition({ committedOffset: -1n }))
})

test("a classic group with unreadable metadata keeps its offsets, and cannot be upgraded", async () => {
  const { call } = await served()
  await call(2, "JoinGroup", unreadable, 3)
  expect(await call(2, "OffsetDelete", { groupId, topics })).toMatchObject(
    ofPartition(error("GROUP_SUBSCRIBED_TO_TOPIC")),
  )
  expect(await call(2, "ConsumerGroupHeartbeat", modern)).toMatchObject(error("GROUP_ID_NOT_FOUND"))
})

test("a KIP-848 group refuses old commits and unreadable metadata, and describes its members after a move", async () => {
  const { call, cluster } = await served()
  await call(2, "ConsumerGroupHeartbeat", { ...modern, rackId: "r" })
  const commit = { groupId, memberId: "m", generationIdOrMemberEpoch: 2, topics }
  expect(await call(2, "OffsetCommit", commit, 8)).toMatchObject(ofPartition(error("UNSUPPORTED_VERSION")))
  expect(await call(2, "JoinGroup", unreadable, 3)).toMatchObject(error("INCONSISTENT_GROUP_PROTOCOL"))
  cluster.moveCoordinator("groups", 1)
  const described = await call(1, "ConsumerGroupDescribe", {
    groupIds: [groupId, ""],
    includeAuthorizedOperations: true,
  })
  expect(described?.groups).toMatchObject([
    { authorizedOperations: 3400, members: [{ rackId: "r" }] },
    error("INVALID_GROUP_ID"),
  ])
})

test("a pattern matches whole names, also of internal topics", async () => {
  const { call, cluster } = await served()
  await call(2, "ConsumerGroupHeartbeat", { ...modern, subscribedTopicNames: [], subscribedTopicRegex: "order|__c.*" })
  await call(2, "ConsumerGroupHeartbeat", { groupId, memberId: "m", memberEpoch: 1 })
  expect(cluster.status().groups.g?.members).toMatchObject([{ partitions: ["__consumer_offsets-0"] }])
})

test.each([
  ["4.4", 6, "GROUP_ID_NOT_FOUND", 3400],
  ["4.4", 3, "ILLEGAL_GENERATION", 3400],
  ["3.9", 3, "UNKNOWN_MEMBER_ID", 328],
] as const)(
  "Kafka %s refuses TxnOffsetCommit %i for an unknown group with %s",
  async (kafka, version, name, operations) => {
    const { call } = await served({ kafka })
    const sender = { transactionalId: "x", groupId }
    const producer = { ...sender, ...(await call(3, "InitProducerId", { ...sender, transactionTimeoutMs: 600_000 })) }
    await call(3, "AddOffsetsToTxn", producer)
    const [{ topicId = "" } = {}] = (await call(1, "Metadata", { topics }))?.topics ?? []
    const commit = { ...producer, memberId: "m", generationIdOrMemberEpoch: 1, topics: [{ ...topics[0], topicId }] }
    expect(await call(2, "TxnOffsetCommit", commit, version)).toMatchObject(ofPartition(error(name)))
    const tooLarge = [{ name: "orders", partitions: [{ committedMetadata: "m".repeat(4097) }] }]
    expect(await call(2, "TxnOffsetCommit", { ...producer, topics: tooLarge }, 3)).toMatchObject(
      ofPartition(error("OFFSET_METADATA_TOO_LARGE")),
    )
    const described = await call(2, "DescribeGroups", { groups: [groupId], includeAuthorizedOperations: true }, 5)
    expect(described?.groups).toMatchObject([{ groupState: "Empty", authorizedOperations: operations }])
  },
)

test("a group is empty as soon as its last member has left, although an id is pending", async () => {
  const { call, cluster } = await served()
  const { memberId = "" } = (await call(2, "JoinGroup", unreadable, 3)) ?? {}
  await call(2, "JoinGroup", unreadable, 4)
  await call(2, "LeaveGroup", { groupId, members: [{ memberId }] })
  expect(cluster.status().groups.g).toMatchObject({ state: "Empty", generation: 2 })
})

test.each([
  ["4.4", 2],
  ["3.9", 1],
])("Kafka %s lists a repeated topic %i times", async (kafka, count) => {
  const { call } = await served({ kafka })
  expect((await call(2, "OffsetCommit", { groupId, topics: [...topics, ...topics] }))?.topics).toHaveLength(count)
})

test("no group has offsets before the offsets topic exists", async () => {
  expect((await served({}, [])).cluster.committedOffsets(groupId)).toEqual({})
})

test("a commit without a topic id is one with an unknown id", async () => {
  const { call } = await served()
  expect(await call(2, "OffsetCommit", { groupId, topics }, 10)).toMatchObject(ofPartition(error("UNKNOWN_TOPIC_ID")))
})

test("offsets expire after their commit, or after the last member has left, and their group with them", async () => {
  const { call, server, cluster } = await served({ set: { "offsets.retention.minutes": 2 } })
  function leftAfter(minutes: number) {
    expireOffsets(server, Date.now() + minutes * 60_000)
    server.driver.settle()
    return Object.keys(cluster.status().groups).map((id) => `${id} ${Object.keys(cluster.committedOffsets(id))}`)
  }
  for (const id of ["alone", "classic", groupId]) await call(2, "OffsetCommit", { groupId: id, topics })
  await call(2, "JoinGroup", { ...unreadable, groupId: "classic" }, 3)
  await call(2, "ConsumerGroupHeartbeat", modern)
  expect(leftAfter(1)).toContain("alone orders-0")
  cluster.expireMember("classic")
  expect(leftAfter(3)).toEqual(["classic orders-0", "g orders-0"])
  expect(leftAfter(6)).toEqual(["g orders-0"])
})

/** Version 0 of a subscription to `orders`. */
const subscription = Buffer.from([0, 0, 0, 0, 0, 1, 0, 6, ...Buffer.from("orders"), 255, 255, 255, 255])
const readable = { ...unreadable, protocols: [{ name: "range", metadata: subscription }] }

test.each([
  ["dropsGroup", []],
  ["keepsGroup", topics],
])("after a refused JoinGroup (%s), an empty KIP-848 group has its offsets or none", async (rule, left) => {
  const { call, cluster } = await served({ set: { "group.refusedConversion": rule } })
  await call(2, "OffsetCommit", { groupId, topics })
  await call(2, "ConsumerGroupHeartbeat", modern)
  await call(2, "ConsumerGroupHeartbeat", { groupId, memberId: "m", memberEpoch: -1 })
  expect(await call(2, "JoinGroup", { ...readable, memberId: "old" })).toMatchObject(error("UNKNOWN_MEMBER_ID"))
  const fetchAll = { groupId, topics: null, requireStable: true }
  expect(await call(2, "OffsetFetch", fetchAll)).toMatchObject({ topics: left })
  cluster.moveCoordinator("groups", 1)
  expect(await call(1, "OffsetFetch", fetchAll)).toMatchObject({ topics })
})

test("the join timer of an upgraded group keeps its start, and removes a member after the downgrade", async () => {
  const { call, cluster, server } = await served()
  const startOf = (kind: string) => {
    const timer = [...runningTimers(server)].find((one) => one.kind === kind)
    return timer && server.timerStarts.get(timer.key)
  }
  const ofS = { ...readable, groupInstanceId: "s" }
  await call(2, "JoinGroup", ofS)
  const held = call(2, "JoinGroup", readable, 3)
  await until(() => startOf("join") !== undefined)
  const start = startOf("join")
  await call(2, "ConsumerGroupHeartbeat", { ...modern, instanceId: "s" })
  expect(await held).toMatchObject(error("REBALANCE_IN_PROGRESS"))
  await until(() => startOf("oldJoin") !== undefined)
  expect(startOf("oldJoin")).toBe(start)
  await call(2, "JoinGroup", ofS)
  expect(cluster.status().groups.g).toMatchObject({ protocol: "classic", state: "Stable", members: { length: 2 } })
  fireTimers(server, ({ kind, ms }) => kind === "oldJoin" && ms === readable.rebalanceTimeoutMs)
  expect(cluster.status().groups.g).toMatchObject({ state: "Stable", members: { length: 1 } })
})
