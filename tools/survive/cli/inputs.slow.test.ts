import { describe, expect, test } from "vitest"
import { compose, described, kraftNodes, service, withZooKeeper } from "../../../test/helpers/survive/operator-files.ts"
import { minimum, survive, three } from "../../../test/helpers/survive/survive-command.ts"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"

describe("several clusters", () => {
  const single = (zookeeper: string, id: number, copies: number) =>
    service("confluentinc/cp-kafka:7.6.1", {
      KAFKA_BROKER_ID: id,
      KAFKA_ZOOKEEPER_CONNECT: zookeeper,
      KAFKA_ADVERTISED_LISTENERS: `PLAINTEXT://b${id}:9092`,
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: copies,
    })
  const two = compose({
    east: service("zookeeper:3.8"),
    west: service("zookeeper:3.8"),
    b1: single("east", 1, 1),
    b2: single("west:2181", 2, 3),
  })

  test("get an answer each", () => {
    const { out } = survive(two)
    expect(out.match(/^Cluster .*?ZooKeeper server/gm)).toEqual([
      "Cluster b1 (1 of 2): 1 broker · 1 ZooKeeper server",
      "Cluster b2 (2 of 2): 1 broker · 1 ZooKeeper server",
    ])
    expect(JSON.parse(survive(two, "--json").out)).toMatchObject({ name: "b1", otherClusters: [{ name: "b2" }] })
  })

  test("must all meet a requirement, unless one is chosen", () => {
    const requires = ["--require", "a ZooKeeper server", "--zookeeper", "3"]
    expect(survive(two, ...requires).code).toBe(1)
    const { code, out } = survive(two, ...requires, "--cluster", "b1")
    expect([code, out]).toEqual([0, expect.stringContaining("Not used  cluster: b2")])
    expect(survive(two, "--require", "broker 1").err).toMatch(/cluster b2: .*add --cluster NAME/)
  })
})

describe("a file that is not understood is refused, with what to pass instead", () => {
  test.each([
    [
      'resource "aws_msk_configuration" "c" {\n  server_properties = <<END\nmin.insync.replicas=2\nEND\n}\n',
      /found Terraform. Pass/,
    ],
    [
      "node.id=1\nprocess.roles=broker\nnode.id=2\nprocess.roles=broker\n",
      /:3:1: .*Pass each server's file separately/,
    ],
    [
      "controller:\n  replicas: 3\nlog:\n  level: info\n",
      /found YAML with the keys controller, log\. Pass docker-compose/,
    ],
    ["tickTime=2000\n{% for s in servers %}\nserver.{{ loop.index }}={{ s }}:2888:3888\n{% endfor %}\n", /template/],
  ])("%#", (text, says) => {
    const { code, out, err } = survive(text)
    expect([code, out, err]).toEqual([65, "", expect.stringMatching(says)])
    expect(err).toMatch(/See quorate help survive$/)
  })
})

test.each<[string, Record<string, string>, string]>([
  [
    "tabs that became spaces",
    { a: described("orders-eu", minimum, "1,2,3", "2,3,1").replaceAll("\t", " ") },
    "3 brokers · 3 ZooKeeper servers · replication factor 3 · min.insync.replicas=2",
  ],
  [
    "a prefix that the image ignores",
    { a: compose(withZooKeeper(3, { KAFKA_CFG_DEFAULT_REPLICATION_FACTOR: 3 })) },
    "replication factor 1",
  ],
  [
    "a variable from .env",
    {
      "compose.yml": compose(withZooKeeper(3, { KAFKA_MIN_INSYNC_REPLICAS: `\${MIN:-\${LEAST:-2}}` })),
      ".env": "LEAST=3\n",
    },
    "min.insync.replicas=3",
  ],
  [
    "the last of two lines",
    { a: "broker.id=1\nmin.insync.replicas=2\nmin.insync.replicas=3\n" },
    "min.insync.replicas=3",
  ],
  [
    "the values of Bitnami's chart",
    { a: "controller: { replicaCount: 3, controllerOnly: true }\nbroker: { replicaCount: 5 }\n" },
    "5 brokers · 3 controllers ·",
  ],
  [
    "the settings of a topic",
    { a: "Dynamic configs for topic orders are:\n  min.insync.replicas=2 sensitive=false synonyms={}\n" },
    "min.insync.replicas=2 · unclean election off · topics orders",
  ],
])("the first line shows what was read: %s", (_, files, says) => {
  expect(survive(files).title).toContain(says)
})

test("options apply to topics that have their own settings, and a note says so", () => {
  const { title, out } = survive(described("orders", minimum, "1,2,3"), "--replication", "2", "--min-isr", "1")
  expect(title).toContain("replication factor 2 · min.insync.replicas=1")
  expect(out).toContain("--replication 2 replaces the replication factor and assignment of 1 topic")
})

test("a single broker has its row, and the advice is about brokers and copies", async () => {
  const file = temporaryFile("compose.yaml", compose(withZooKeeper(1, { KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1 })))
  const { out } = await expectTranscript("transcripts/single-broker.txt", ["survive", file, "--events", "1"])
  expect(out).toContain("Does not survive any broker")
  expect(out).toContain("Smallest change that survives more: 3 ZooKeeper servers, 3 brokers and replication factor 3")
})

test("with hundreds of topics the verdict stays on top, and only --all lists every topic", () => {
  const topics = Array.from({ length: 300 }, (_, at) => described(`t${at}`, "", `${at % 9}`)).join("")
  const lines = survive(topics).out.split("\n")
  expect(lines[4]).toMatch(/^✗ Does not survive any broker/)
  expect(lines.length).toBeLessThan(90)
  expect(lines).toContain("  and 292 more; --all lists them")
  expect(survive(topics, "--all").out).toMatch(/^ {2}t299 +writes and reads stop if broker 2 fails/m)
})

test("control characters in names do not reach the terminal, in answers or in errors", () => {
  const name = "a\u001b[2J\u009b\u202eb"
  const nodes = kraftNodes(three, () => ({ KAFKA_BROKER_RACK: name, [`KAFKA_${name}`]: 1 }))
  const topic = JSON.stringify({
    apiVersion: "kafka.strimzi.io/v1",
    kind: "KafkaTopic",
    metadata: { name },
    spec: { replicas: 1 },
  })
  const answer = survive(
    { a: compose({ ...nodes, [name]: service("nginx") }), [name]: topic },
    "--all",
    "--require",
    "a rack",
  )
  const error = survive(`broker.id=1\nmin.insync.replicas=${name}\n`)
  for (const text of [answer.out, error.err]) {
    expect(text).toContain("a\\u001b[2J\\u009b\\u202eb")
    expect(text.replaceAll("\n", "")).not.toMatch(/\p{C}/u)
  }
})
