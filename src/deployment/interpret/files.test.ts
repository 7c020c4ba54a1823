import { describe, expect, test } from "vitest"
import { clusterIn, interpretOne } from "../../../test/helpers/survive/operator-files.ts"

describe("docker-compose.yml", () => {
  test("Confluent's images: a mapping with an anchor, and a tool beside the brokers", () => {
    const text = `version: "3"
x-kafka: &kafka
  KAFKA_ZOOKEEPER_CONNECT: "zoo1:2181,zoo2:2181,zoo3:2181"
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: \${MIN_ISR:-2}
services:
  kafka1: { image: "confluentinc/cp-kafka:7.5.0", environment: { <<: *kafka, KAFKA_BROKER_ID: 1 } }
  kafka2: { image: "confluentinc/cp-kafka:7.5.0", environment: { <<: *kafka, KAFKA_BROKER_ID: 2 } }
  kafka3: { image: "confluentinc/cp-kafka:7.5.0", environment: { <<: *kafka, KAFKA_BROKER_ID: 3 } }
  setup: { image: "confluentinc/cp-kafka:7.5.0", command: "kafka-topics --create --topic orders" }
  ui: { image: "provectuslabs/kafka-ui", environment: { KAFKA_CLUSTERS_0_NAME: local } }
`
    const { cluster, reading } = interpretOne([text])
    expect(cluster).toEqual({
      brokers: 3,
      replicationFactor: 3,
      minInsyncReplicas: 2,
      uncleanElection: false,
      metadata: { kind: "zookeeper", servers: 3 },
      profiles: { kafka: "kafka-3.5" },
    })
    expect(reading.taken).toContainEqual(expect.objectContaining({ setting: "KAFKA_MIN_INSYNC_REPLICAS", line: 5 }))
    expect(reading.taken).toContainEqual(expect.objectContaining({ setting: "Kafka", value: "3.5", line: 7 }))
    expect(reading.assumed[0]).toBe("unclean.leader.election.enable=false")
  })

  test("Bitnami's images: a list, and controllers on the brokers", () => {
    const broker = (id: number) => `  kafka-${id}:
    image: docker.io/bitnami/kafka:3.4
    environment:
      - KAFKA_CFG_NODE_ID=${id}
      - KAFKA_CFG_PROCESS_ROLES=controller,broker
      - KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=0@kafka-0:9093,1@kafka-1:9093,2@kafka-2:9093
      - KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR=3
`
    expect(clusterIn(`services:\n${[0, 1, 2].map(broker).join("")}`)).toMatchObject({
      brokers: 3,
      replicationFactor: 1,
      metadata: { kind: "kraft", controllers: 3, onBrokers: true },
    })
  })

  test("controllers of their own are no brokers, and replicas are counted", () => {
    const text = `services:
  controller:
    image: apache/kafka:4.0.0
    environment: { KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: controller, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@controller:9093" }
  broker:
    image: apache/kafka:4.0.0
    deploy: { replicas: 4 }
    environment: { KAFKA_PROCESS_ROLES: broker, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@controller:9093" }
`
    expect(clusterIn(text)).toMatchObject({
      brokers: 4,
      metadata: { kind: "kraft", controllers: 1, onBrokers: false },
    })
  })

  test("wurstmeister's image, with offsets on a single copy, and a variable without a value", () => {
    const text = `services:
  zookeeper: { image: wurstmeister/zookeeper }
  kafka:
    image: wurstmeister/kafka:2.12-2.4.0
    scale: 3
    environment:
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_DEFAULT_REPLICATION_FACTOR: 2
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_MIN_INSYNC_REPLICAS: \${MIN_ISR}
`
    const { cluster, reading, layout } = interpretOne([text])
    expect([cluster.replicationFactor, layout.offsets.replicationFactor]).toEqual([2, 1])
    expect(cluster).toMatchObject({ brokers: 3, metadata: { kind: "zookeeper", servers: 1 } })
    expect(reading.notes.join()).toContain("do not show the value of KAFKA_MIN_INSYNC_REPLICAS")
    expect(reading.assumed).toContain("min.insync.replicas=1")
  })
})

describe("server.properties and zoo.cfg", () => {
  const properties = `# broker 1
broker.id = 1
zookeeper.connect: zk1:2181,\\
    zk2:2181,zk3:2181/kafka
default.replication.factor=3
unclean.leader.election.enable=TRUE
log.retention.hours=168
`

  test("are read with the other spellings of Java", () => {
    const { cluster, reading } = interpretOne([properties])
    expect(cluster).toMatchObject({
      brokers: 3,
      replicationFactor: 3,
      minInsyncReplicas: 1,
      uncleanElection: true,
      metadata: { servers: 3 },
    })
    expect(reading.assumed.slice(0, 2)).toEqual(["3 brokers", "min.insync.replicas=1"])
    expect(reading.ignored).toEqual(["log.retention.hours"])
  })

  test("as Windows saves them: UTF-16, and lines that end in CR LF", () => {
    const bytes = Buffer.from(`\ufeff${properties.replaceAll("\n", "\r\n")}`, "utf16le")
    expect(clusterIn(bytes)).toEqual(clusterIn(properties))
  })

  test("one file for each broker is a broker each", () => {
    expect(clusterIn(...[1, 2, 3, 4].map((id) => properties.replace("= 1", `= ${id}`)))).toMatchObject({ brokers: 4 })
  })

  test("a server with other voters is noted with their ids in ascending order", () => {
    const list = (...ids: readonly number[]) => ids.map((id) => `server.${id}=zk${id}:2888:3888\n`).join("")
    const { reading } = interpretOne([list(1, 2, 3), list(1, 2, 3), list(1, 2, 10)])
    expect(reading.notes.join()).toContain("has other voters (1, 2, 10)")
  })

  test("groups, weights and observers of an ensemble", () => {
    const servers = [2, 4, 6, 8].map((id) => `server.${id}=zk${id}:2888:3888`).join("\n")
    const text = `${servers}\nserver.9=zk9:2888:3888:observer\ngroup.1=2:4\ngroup.2=6:8\nweight.8=2\n`
    const { cluster, reading } = interpretOne([text])
    const groups = [
      [1, 2],
      [3, 4],
    ]
    expect(cluster.metadata).toEqual({ kind: "zookeeper", servers: 4, groups, weights: { 4: 2 } })
    expect(reading.notes.join()).toContain("1 ZooKeeper observer")
  })
})

test("Strimzi: a Kafka resource, a pool of nodes and a topic in one file", () => {
  const text = `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: { name: my-cluster, annotations: { strimzi.io/node-pools: enabled, strimzi.io/kraft: enabled } }
spec:
  kafka: { version: 3.9.0, config: { default.replication.factor: 3, min.insync.replicas: 2 } }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: { name: dual }
spec: { replicas: 5, roles: [controller, broker] }
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: { name: orders }
spec: { partitions: 3, replicas: 4, config: { min.insync.replicas: 1 } }
`
  const { cluster, kind } = interpretOne([text])
  expect(kind.topics.map(({ name }) => name)).toEqual(["orders"])
  expect(cluster).toEqual({
    ...{ brokers: 5, replicationFactor: 4, minInsyncReplicas: 1, uncleanElection: false },
    metadata: { kind: "kraft", controllers: 5, onBrokers: true, isStatic: true },
    profiles: { kafka: "kafka-3.9" },
  })
})

describe("kafka-topics --describe", () => {
  test("brokers and topics, grouped by their settings", () => {
    const text = `Topic: orders\tTopicId: x1\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2,cleanup.policy=delete
\tTopic: orders\tPartition: 0\tLeader: 101\tReplicas: 101,102,103\tIsr: 101,102,103
\tTopic: orders\tPartition: 1\tLeader: 102\tReplicas: 102,103,104\tIsr: 102,103
Topic: payments\tTopicId: x2\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2
\tTopic: payments\tPartition: 0\tLeader: 103\tReplicas: 103,104,101\tIsr: 103,104,101
Topic: audit\tTopicId: x3\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: 
\tTopic: audit\tPartition: 0\tLeader: 104\tReplicas: 104\tIsr: 104
`
    const { cluster, reading, layout } = interpretOne([text])
    expect(layout.topics.map((one) => [one.name, one.replicationFactor, one.minInsyncReplicas])).toEqual([
      ["orders", 3, 2],
      ["payments", 3, 2],
      ["audit", 1, 1],
    ])
    expect(cluster).toMatchObject({ brokers: 4, replicationFactor: 3 })
    expect(reading.assumed).toContain("3 ZooKeeper servers")
  })

  test("old versions print no space after a colon", () => {
    const text = `Topic:orders\tPartitionCount:1\tReplicationFactor:2\tConfigs:
\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2
`
    expect(clusterIn(text)).toMatchObject({ brokers: 3, replicationFactor: 2 })
  })
})

describe("a mistake is said with its place", () => {
  test.each([
    [
      "broker.id=1\nmin.insync.replicas=two\n",
      /:2:1: min\.insync\.replicas: expected a whole number of at least 1, found two/,
    ],
    ["services:\n  kafka: {image: kafka\n", /:\d+:\d+: expected/],
    ["Dear all,\nplease restart the cluster.\n", /found text\. Pass docker-compose\.yml, server\.properties/],
    ["services:\n  web: { image: nginx }\n", /expected a Kafka broker, a ZooKeeper server or a topic, found none/],
  ])("%#", (text, says) => {
    expect(() => clusterIn(text)).toThrow(says)
  })
})
