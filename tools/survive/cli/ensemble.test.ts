import { expect, test } from "vitest"
import { analyzeInputs } from "../../../src/commands/survive/survive.ts"
import {
  compose,
  kraftNodes,
  threeReplicas,
  threeServers,
  zooServers,
} from "../../../test/helpers/survive/operator-files.ts"
import { anyBroker, survive, three } from "../../../test/helpers/survive/survive-command.ts"
import { buildSurvivePage } from "./page.ts"

const listOf = (...ids: readonly number[]): string => ids.map((id) => `server.${id}=z${id}:2888:3888\n`).join("")
const values = (count: number): string => `image: { repository: bitnami/zookeeper }\nreplicaCount: ${count}\n`
const weighted = `${listOf(1, 2, 3)}group.1=1:2:3\nweight.1=3`

test("ZooKeeper alone is judged without brokers, and with the bugs of its release", () => {
  const input = threeServers((id) => [
    { ZOO_SERVERS: zooServers("z1", "z2", "z3").replace(`z${id}`, "0.0.0.0") },
    { image: "zookeeper:3.5.6" },
  ])
  const { out, title, row, code } = survive(
    input,
    ...["a ZooKeeper server", "3 ZooKeeper servers", "a rolling restart"].flatMap((one) => ["--require", one]),
  )
  expect([title, code, row("2 ZooKeeper servers")]).toEqual(["3 ZooKeeper servers", 1, ["STOP", "STOP", "kept"]])
  expect(out).toMatch(
    /^✓ Survives a Zoo.*\n✗ Does not survive 3 Zoo.*\n {2}Fix.*\n\? .*rolling restart.*ZOOKEEPER-2164/m,
  )
  expect(out).toMatch(/Known bugs in ZooKeeper 3.5.6.*ZOOKEEPER-2164/)
  expect(out).not.toMatch(/broker|topic|ISR/)
})

test.each([
  ["a ZooKeeper server", 1, `${listOf(1, 2)}server.3=z3:2888:3888:observer`],
  ["ZooKeeper server 3", 0, `${listOf(1, 2)}server.3=z3:2888:3888:observer`],
  ["ZooKeeper server 1", 1, weighted],
  ["ZooKeeper servers 2 and 3", 0, weighted],
  ["a disk", 1, values(1)],
  ["any broker", 64, values(3)],
])("%s exits with %i", (requires, code, input) => expect(survive(input, "--require", requires).code).toBe(code))

test("a quorum of empty disks loses writes", () => {
  const { row, out } = survive(`${values(3)}persistence: { enabled: false }`)
  expect([row("rolling restart"), row("2 ZooKeeper servers")]).toEqual([
    ["ok", "ok", "kept"],
    ["STOP", "STOP", "LOST"],
  ])
  expect(out).toContain("survives more: persistent storage")
})

test("two sites are not enough", () => {
  expect(
    JSON.parse(survive({}, "--brokers", "0", "--racks", "2", "--require", "a site cut off", "--json").out),
  ).toMatchObject({
    system: "zookeeper",
    cluster: { brokers: 0 },
    requirements: [{ broken: "writes" }],
    advice: { change: "servers spread across 3 racks" },
  })
})

test("the page draws the servers with their own ids", () => {
  const [page] = analyzeInputs({ texts: { "zoo.cfg": listOf(11, 12) } }).map(buildSurvivePage)
  expect(page?.heads).toContain("acknowledged writes")
  expect(page?.timelines[0]?.picture.lanes.filter((lane) => lane.startsWith("server"))).toEqual([
    "server 11",
    "server 12",
  ])
})

test.each([
  ["1@a:9093,2@b:9093,3@c:9093", 2],
  ["4@n1:9093,5@n2:9093,6@n3:9093", 1],
])("Kafka with the voters %s gets no ✓", (voters, exit) => {
  const { out, code } = survive(
    compose(kraftNodes(three, () => ({ ...threeReplicas, KAFKA_CONTROLLER_QUORUM_VOTERS: voters }))),
    ...anyBroker,
    "--events",
    "3",
  )
  expect(code).toBe(exit)
  expect(out).not.toContain("✓")
})
