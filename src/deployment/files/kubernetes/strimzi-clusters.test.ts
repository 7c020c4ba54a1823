import { describe, expect, test } from "vitest"
import { linesOf, notesOf, readResources, resource } from "../../../../test/helpers/survive/kubernetes.ts"

const api = "kafka.strimzi.io/v1beta2"
const ofShop = { labels: { "strimzi.io/cluster": "shop" } }
const zone = "topology.kubernetes.io/zone"
const kafka = (spec: object = { kafka: {} }, rest: object = {}, annotations: object = {}, name = "shop") =>
  resource(api, "Kafka", name, { spec, ...rest }, { annotations })
const pool = (name: string, roles: string, replicas: unknown, spec: object = {}, rest: object = {}, annotations = {}) =>
  resource(
    api,
    "KafkaNodePool",
    name,
    { spec: { roles: roles.split(","), replicas, ...spec }, ...rest },
    { ...ofShop, annotations },
  )
const topic = (name: string, spec: object) => resource(api, "KafkaTopic", name, { spec }, ofShop)
const both = "broker,controller"
const classic = { kafka: { replicas: 2 }, zookeeper: { replicas: 3 } }

test("a list from kubectl, with the place of each setting", () => {
  const config = { "min.insync.replicas": 2, "unclean.leader.election.enable": "no", "broker.rack": "dropped" }
  const items = [
    pool("all", both, 5),
    kafka({ kafka: { config } }, { status: { kafkaVersion: "4.1.0" } }),
    resource(api, "KafkaUser", "ann", {}),
  ]
  const list = { apiVersion: "v1", kind: "List", items }
  for (const read of [readResources(list), readResources(JSON.stringify(list))]) {
    expect(linesOf(read)).toEqual([
      `shop: 5 broker [0,1,2,3,4] 4.1.0 min.insync.replicas=2 unclean.leader.election.enable=false process.roles=${both}`,
    ])
    expect([read.unused?.map(({ name }) => name), read.used, read.notes]).toEqual([["KafkaUser/ann"], ["0.yaml"], []])
  }
  expect(readResources(list).processes?.[0]?.settings[0]).toMatchObject({ file: "0.yaml", line: 24 })
})

describe("ZooKeeper or KRaft", () => {
  const inPools = { "strimzi.io/node-pools": "enabled" }
  const pools = [pool("a", "broker", 3), pool("b", "controller", 1)]
  const kinds = (...all: readonly object[]) => linesOf(readResources(...all)).map((line) => line.replace(/ \[.*\]/, ""))
  const brokers = "shop: 3 broker process.roles=broker"
  const controllers = "shop: 1 broker process.roles=controller"
  const servers = "shop: 3 zookeeper"

  test("pools count only with the annotation", () => {
    expect(kinds(kafka(classic, {}, inPools), pool("a", "broker", 3))).toEqual([brokers, servers])
    expect(kinds(kafka(classic), ...pools)).toEqual(["shop: 2 broker", servers])
    expect(notesOf(readResources(kafka(classic), ...pools))).toContain("ignores node pools")
  })

  test("both are there until the migration is over", () => {
    const over = { ...inPools, "strimzi.io/kraft": "enabled" }
    expect(kinds(kafka(classic, {}, inPools), ...pools)).toEqual([brokers, controllers, servers])
    expect(kinds(kafka(classic, {}, over), ...pools)).toEqual([brokers, controllers])
    expect(kinds(kafka(classic, { status: { kafkaMetadataState: "KRaftDualWriting" } }, over), ...pools)).toContain(
      servers,
    )
  })
})

test.each([
  [[kafka()], "expected a KafkaNodePool with brokers for Kafka/shop"],
  [[kafka(), pool("a", "broker", 3)], "expected a KafkaNodePool with controllers"],
  [
    [kafka(undefined, { status: { kafkaNodePools: [{ name: "b" }] } }), pool("a", both, 3)],
    "expected the KafkaNodePool b",
  ],
  [[pool("a", both, 3)], "expected the Kafka resource shop of KafkaNodePool/a"],
  [[kafka(), pool("a", both, "{{ .Values.count }}")], "Pass the output of helm template"],
  [[kafka(classic), kafka(classic)], "expected Kafka/shop once, found it at 0.yaml:1 and 1.yaml:1"],
  [[kafka(), pool("a", both, 3), pool("a", both, 5)], "expected KafkaNodePool/a once"],
  [[kafka(classic, {}, {}, "x/shop"), kafka(classic, {}, {}, "y/shop"), topic("t", {})], "expected a namespace"],
])("an incomplete or doubtful cluster is refused (%#)", (resources, says) => {
  expect(() => readResources(...resources)).toThrow(says)
})

test("ids come from the status, from annotations, and from the gaps", () => {
  const { processes = [] } = readResources(
    kafka(),
    pool("d", "broker", 2),
    pool("a", both, 3, {}, { status: { nodeIds: [0, 2] } }),
    pool("b", "broker", 3, {}, {}, { "strimzi.io/next-node-ids": "[2, 20, 110-100]" }),
    pool("c", "broker", 2, {}, { status: { nodeIds: [4, 5, 6] } }, { "strimzi.io/remove-node-ids": "[5]" }),
  )
  expect(processes.map(({ ids }) => ids)).toEqual([
    [0, 1, 2],
    [20, 109, 110],
    [4, 6],
    [3, 7],
  ])
})

test("ephemeral storage of brokers, controllers and ZooKeeper", () => {
  const storage = {
    type: "jbod",
    volumes: [
      { id: 1, type: "ephemeral" },
      { id: 0, type: "persistent-claim" },
    ],
  }
  const read = readResources(kafka(), pool("a", "broker", 1, { storage }), pool("b", "controller", 1, { storage }))
  expect(read.processes?.map(({ ephemeral }) => ephemeral?.file)).toEqual(["1.yaml", undefined])
  expect(notesOf(read)).toContain("only some volumes are ephemeral")
  const spec = { ...classic, zookeeper: { replicas: 1, storage: { type: "ephemeral" } } }
  expect(linesOf(readResources(kafka(spec)))).toEqual(["shop: 2 broker [0,1]", "shop: 1 zookeeper [1] ephemeral"])
})

test("clusters of the same name in two namespaces, and their topics", () => {
  const watching = { ...classic, entityOperator: { topicOperator: { watchedNamespace: "apps" } } }
  const { processes = [], topics = [] } = readResources(
    kafka(classic, {}, {}, "x/shop"),
    kafka(watching, {}, {}, "y/shop"),
    topic("x/a", { topicName: "A_1", replicas: 2, config: { "min.insync.replicas": 2 } }),
    topic("apps/b", { replicas: -1 }),
    topic("z/c", {}),
  )
  expect(processes.map(({ cluster }) => cluster)).toEqual(["x/shop", "x/shop", "y/shop", "y/shop"])
  expect(
    topics.map((one) => [one.name, one.cluster, one.replicationFactor?.value, one.minInsyncReplicas?.value]),
  ).toEqual([
    ["A_1", "x/shop", "2", "2"],
    ["b", "y/shop", undefined, undefined],
    ["c", "z/shop", undefined, undefined],
  ])
})

describe("zones", () => {
  const aware = kafka({ kafka: { rack: { topologyKey: zone } } })
  const pinned = (...values: readonly string[]) => {
    const nodeSelectorTerms = [{ matchExpressions: [{ key: zone, operator: "In", values }] }]
    return {
      template: {
        pod: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } } },
      },
    }
  }

  test("of pools that are pinned to one", () => {
    const read = readResources(
      aware,
      pool("a", "controller", 1, pinned("east")),
      pool("b", "broker", 1, pinned("east", "west")),
    )
    expect(linesOf(read)).toEqual([
      "shop: 1 broker [0] process.roles=controller broker.rack=east",
      "shop: 1 broker [1] process.roles=broker",
    ])
    expect(notesOf(read)).toContain("--racks N")
    expect(notesOf(readResources(kafka(), pool("a", both, 1, pinned("east"))))).toContain("broker.rack is not set")
  })

  test("of the nodes that the pods run on. The pods are not counted again", () => {
    const nodes = ["east", "west"].map((name) => ({ metadata: { name, labels: { [zone]: name } } }))
    const containers = [{ name: "kafka", image: "apache/kafka:4.0.0" }]
    const pods = ["east", "west", "east"].map((nodeName, id) =>
      resource(
        "v1",
        "Pod",
        `ns/shop-a-${id}`,
        { spec: { nodeName, containers } },
        { labels: { "strimzi.io/kind": "Kafka" } },
      ),
    )
    const read = readResources(aware, pool("a", both, 3), { apiVersion: "v1", kind: "NodeList", items: nodes }, ...pods)
    expect(linesOf(read)).toEqual([
      `shop: 2 broker [0,2] process.roles=${both} broker.rack=east`,
      `shop: 1 broker [1] process.roles=${both} broker.rack=west`,
    ])
    expect([read.notes, read.unused]).toEqual([[], []])
    expect(() => readResources(...pods)).toThrow("kubectl get kafka,kafkanodepool")
  })
})
