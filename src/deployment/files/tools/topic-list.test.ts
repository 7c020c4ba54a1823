import { describe, expect, test } from "vitest"
import { shownBy, spaced, wrapped } from "../../../../test/helpers/survive/tool-output.ts"
import { isToolOutput } from "./outputs.ts"

const heading = (configs = "", count = 1): string =>
  `Topic: orders\tPartitionCount: ${count}\tReplicationFactor: 3\tConfigs: ${configs}\n`
const row = (rest = "Leader: 1\tReplicas: 1,2,3\tIsr: 1,2,3", index = 0): string =>
  `\tTopic: orders\tPartition: ${index}\t${rest}\n`

const output = `Topic: invoices-eu\tTopicId: q1Sh-9_ISia_zwGINzRvyQ\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: cleanup.policy=compact,delete,min.insync.replicas=2,unclean.leader.election.enable=true
\tTopic: invoices-eu\tPartition: 0\tLeader: 101\tReplicas: 101,102,103\tIsr: 101,102,103\tElr: \tLastKnownElr: 
\tTopic: invoices-eu\tPartition: 1\tLeader: 102\tReplicas: 102,103,101\tIsr: 102\tElr: 103\tLastKnownElr: 
`
const invoices = {
  name: "invoices-eu",
  replicationFactor: { value: "3" },
  minInsyncReplicas: { value: "2" },
  uncleanElection: { value: "true" },
  partitions: [
    { index: 0, leader: 101, replicas: [101, 102, 103], isr: [101, 102, 103] },
    { index: 1, leader: 102, replicas: [102, 103, 101], isr: [102], elr: [103] },
  ],
}

describe("a copy from a terminal or a chat", () => {
  test.each([
    ["as printed", output],
    ["tab stops", spaced(output)],
    ["single spaces", output.replaceAll("\t", " ")],
    ["no-break spaces", output.replaceAll(/[\t ]/g, "\u00a0")],
    ["one line", output.replaceAll(/\s+/g, " ")],
    ["colours", output.replaceAll("Topic", "\x1b[01;31m\x1b[KTopic\x1b[m\x1b[K")],
    ["a quotation", output.replaceAll(/^/gm, "> ")],
    ["the log of a service", output.replaceAll(/^/gm, "setup-1  | ")],
    ["fences", `Here it is:\n\`\`\`text\n${output}\`\`\`\nThanks`],
    [
      "prompts and logs",
      `me@box:~$ kubectl exec k-0 -- bin/kafka-topics.sh --describe\nDefaulted container "kafka" out of: kafka\n[2025-01-02 03:04:05,678] WARN Isr: odd\n${output}me@box:~$\n`,
    ],
  ])("%s", (_, text) => {
    expect(shownBy(text)).toMatchObject({ topics: [invoices], notes: [], kraft: {} })
  })

  test("wrapped at any width", () => {
    for (let width = 40; width < 200; width += 1)
      expect(shownBy(wrapped(spaced(output), width)), `${width}`).toMatchObject({ topics: [invoices], notes: [] })
  })
})

describe("releases", () => {
  test("0.8 to 2.3 print no space after a colon, and -1 or none for no leader", () => {
    const text = `Topic:orders\tPartitionCount:2\tReplicationFactor:2\tConfigs:\n${row("Leader: -1\tReplicas: 0,1\tIsr: ")}${row("Leader: none\tReplicas: 1,0\tIsr: 0", 1)}`
    expect(shownBy(text).topics?.[0]?.partitions).toEqual([
      { index: 0, leader: null, replicas: [0, 1], isr: [] },
      { index: 1, leader: null, replicas: [1, 0], isr: [0] },
    ])
  })

  test("Elr: N/A does not show KRaft", () => {
    const shown = shownBy(heading() + row("Leader: 1\tReplicas: 1,2,3\tIsr: 1\tElr: N/A\tLastKnownElr: N/A"))
    expect(shown.kraft).toBeUndefined()
    expect(shown.processes).toBeUndefined()
  })

  test("Confluent's settings, offline brokers and observers", () => {
    const configs = 'confluent.min.insync.replicas=9,confluent.placement.constraints={"version":1,"replicas":[]}'
    const { topics, observed, notes } = shownBy(
      heading(configs) + row("Leader: 1\tReplicas: 1,2,3\tIsr: 1\tOffline: 2\tObservers: 3"),
    )
    expect(topics).toMatchObject([{ replicationFactor: { value: "2" }, partitions: [{ replicas: [1, 2] }] }])
    expect(topics?.[0]?.minInsyncReplicas).toBeUndefined()
    expect(observed).toMatchObject([{ id: 3 }, { id: 2, isUp: false, line: 2 }])
    expect(notes).toMatchObject([{ says: expect.stringContaining("observers") }])
  })

  test("a topic that is being deleted is not used", () => {
    const text = (heading("min.insync.replicas=2") + row()).replaceAll("\n", "\tMarkedForDeletion: true\n")
    expect(shownBy(text)).toMatchObject({ topics: [], unused: [{ kind: "deleted topic", name: "orders" }] })
  })
})

test.each([
  ["fewer partitions", heading("", 2) + row()],
  ["only a part", row()],
  ["truncated", heading("segment.bytes=1,min.insy") + row()],
  ["reassigned", heading() + row("Leader: 1\tReplicas: 4,1,2\tIsr: 1,2\tAdding Replicas: 4\tRemoving Replicas: 2")],
  ["reported an error", `${heading() + row()}Error while executing topic command : Timed out\n`],
  ["belongs to no topic", `${heading() + row()}$ cat server.properties\nmin.insync.replicas=2\n`],
])("a note says: %s", (says, text) => {
  expect(shownBy(text).notes).toMatchObject([{ says: expect.stringContaining(says) }])
})

describe("a topic that is shown twice", () => {
  test("needs no note if nothing differs", () => {
    expect(shownBy(output + output)).toMatchObject({ topics: [invoices], notes: [] })
  })

  test("has its last state, also across files", () => {
    const { topics, notes } = shownBy(
      heading("min.insync.replicas=2") + row(),
      heading() + row("Leader: 2\tReplicas: 1,2,3\tIsr: 2"),
    )
    expect(topics).toMatchObject([{ partitions: [{ isr: [2] }] }])
    expect(topics?.[0]?.minInsyncReplicas).toBeUndefined()
    expect(notes).toMatchObject([{ file: "2.txt", says: expect.stringContaining("more than once") }])
  })

  test("with another id is of another cluster", () => {
    expect(() => shownBy(output + output.replace("q1Sh", "AAAA"))).toThrow(
      /1.txt:4:1: expected the output of one cluster/,
    )
  })
})

test.each([
  row("Leader: 1\tReplicas: 1,2"),
  row("Leader: 1\tReplicas: 1,2,3\tIsr: 1,"),
  row("Leader: 1\tReplicas: 1,2,3\tIsr: 1,4"),
  row("Leader: 1\tReplicas: 1,2,3\tIsr: 1 2"),
  "Leader: 1\tReplicas: 1,2,3\tIsr: 1\n",
  "Topic: other\tPartitionCount: 1\tReplicationFa\n",
  heading("min.insync.replicas="),
])("a broken line is refused: %j", (line) => {
  expect(() => shownBy(`${heading()}\n${line}`)).toThrow(/1.txt:3:1: expected .* truncated or edited/)
})

test("output in a comment is none", () => {
  expect(isToolOutput(`# ${heading()}#${row()}services: {}\n`)).toBe(false)
})

test("many partitions share their lists of ids", () => {
  const rows = Array.from({ length: 60_000 }, (_, index) => row(undefined, index))
  const partitions = shownBy(heading("", rows.length) + rows.join("")).topics?.[0]?.partitions ?? []
  expect(partitions).toHaveLength(60_000)
  expect(new Set(partitions.flatMap(({ replicas, isr }) => [replicas, isr])).size).toBe(1)
})
