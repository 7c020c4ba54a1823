import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { combined, compose, kraftNodes, service } from "../../../test/helpers/survive/operator-files.ts"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { parseListenerOptions } from "./listeners.ts"
import { parseClusterOptions } from "./options.ts"

const read = (...files: string[]) => parseClusterOptions({ "set-file": files })

/** A Compose file with one node, and other files beside it. */
function project(more: object, beside: Readonly<Record<string, string>> = {}): string {
  const { n1 } = kraftNodes([combined], () => ({ KAFKA_NUM_PARTITIONS: `\${PARTS:-2}` }))
  const file = temporaryFile("compose.yaml", compose({ n1: { ...n1, ...more } }))
  for (const [name, text] of Object.entries(beside)) writeFileSync(join(file, "..", name), text)
  return file
}

test.each([
  ["the default of a variable", {}, {}, { "num.partitions": "2", "min.insync.replicas": "1" }],
  ["a .env", {}, { ".env": "PARTS=8" }, { "num.partitions": "8" }],
  ["an env_file", { env_file: "a.env" }, { "a.env": "KAFKA_MESSAGE_MAX_BYTES=99" }, { "message.max.bytes": "99" }],
  [
    "a mounted file",
    { volumes: ["./server.properties:/mnt/shared/config/server.properties"] },
    { "server.properties": "min.insync.replicas=2" },
    { "min.insync.replicas": "2" },
  ],
  [
    "an override in the command",
    {
      command: "kafka-server-start.sh /a.properties --override num.partitions=5",
      volumes: ["./a.properties:/a.properties"],
    },
    { "a.properties": "node.id=1\nprocess.roles=broker,controller" },
    { "num.partitions": "5" },
  ],
  [
    "the override file",
    {},
    { "compose.override.yaml": "services: { n1: { environment: { KAFKA_NUM_PARTITIONS: 7 } } }" },
    { "num.partitions": "7" },
  ],
])("--set-file reads %s", (_, more, beside, set) => {
  expect(read(project(more, beside))).toMatchObject({ hasClusterFiles: true, options: { brokers: 1, set } })
})

test.each([
  ["node.id 1\nprocess.roles broker,controller\nnum.partitions 4\n"],
  [Buffer.from("# Gr\xfc\xdfe\nbroker.id=1\nnum.partitions=4\n", "latin1")],
])("--set-file reads the properties that Java reads: %#", (text) => {
  expect(read(temporaryFile("server.properties", text)).options.set).toMatchObject({ "num.partitions": "4" })
})

test("a file that describes no cluster has single settings, which win over a cluster's files", () => {
  const lines = temporaryFile("more.env", `KAFKA_NUM_PARTITIONS=\${PARTS:-3}\nKAFKA_MIN_INSYNC_REPLICAS=2`)
  writeFileSync(join(lines, "../.env"), "PARTS=9")
  const set = { KAFKA_NUM_PARTITIONS: "9", KAFKA_MIN_INSYNC_REPLICAS: "2" }
  expect(read(lines)).toMatchObject({ hasClusterFiles: false, options: { set } })
  const both = read(project({}), lines).options.set
  expect(both).toMatchObject(set)
  expect(Object.keys(both ?? {})).not.toContain("num.partitions")
})

test.each([
  ["zoo.cfg", "tickTime=500\ndataDir=/data\nssl.keyStore.password=hunter2"],
  ["zoo.cfg", "tickTime=500"],
  ["compose.yaml", compose({ z: service("zookeeper:3.9.4", { ZOO_TICK_TIME: 500 }) })],
])("an ensemble takes its settings from a %s", (name, text) => {
  const { set } = parseClusterOptions({ zookeeper: "3", "set-file": [temporaryFile(name, text)] }).options
  expect(set).toMatchObject({ tickTime: "500" })
  expect(JSON.stringify(set)).not.toContain("hunter2")
})

test.each([
  ["feedfeed00000002", "expected PEM, found a Java keystore"],
  ["30820a4e02010330", "expected PEM, found a PKCS12 keystore"],
  ["308202f3308201db", "in DER format"],
  ["1f8b080000000000", "found a binary file"],
])("a certificate file that begins with %s is rejected: %s", (hex, message) => {
  const file = temporaryFile("broker.jks", Buffer.from(hex, "hex"))
  expect(() => parseListenerOptions({ "tls-cert": file })).toThrow(message)
})
