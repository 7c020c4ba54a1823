import { describe, expect, it } from "vitest"
import type { KafkaRecording, PartitionView } from "../../../src/driver/instance/recording.ts"
import { parseRecording } from "./read.ts"
import { formatRecording } from "./write.ts"

const fresh: PartitionView = {
  ...{ leader: 1, epoch: 0, isr: [1, 2], replicas: [1, 2] },
  ...{ adding: [], removing: [], elr: [], logs: { 1: [], 2: [] }, end: 0 },
}
const alone: PartitionView = { ...fresh, isr: [1], logs: { 1: [] } }
const create = { is: "create", assignment: [[1, 2]], minInsyncReplicas: 2, uncleanElection: false } as const

const tape: KafkaRecording = {
  cluster: { release: "kafka-3.9.1", mode: "zookeeper", brokers: 2, quorum: 1 },
  seed: 7,
  rounds: [
    {
      requests: { a: create, constructor: create },
      answers: { a: "NONE", constructor: "NONE" },
      topics: { a: [fresh], constructor: [fresh] },
      controller: 1,
    },
    { server: { is: "kill", role: "quorum", id: 1 } },
    { server: { is: "kill", role: "broker", id: 2 }, topics: { a: [alone], constructor: [fresh] }, lockedOut: [2] },
    {
      requests: { a: { is: "write", record: 1 }, constructor: { is: "delete" as const } },
      answers: { a: "NOT_ENOUGH_REPLICAS", constructor: "NONE" },
      topics: { a: [alone] },
    },
  ],
}

const [head, ...lines] = formatRecording(tape).trimEnd().split("\n")

describe("the file of a tape", () => {
  it("gives the same tape back", () => {
    expect(parseRecording(formatRecording(tape), "t")).toEqual(tape)
  })

  it("has only what a round has changed", () => {
    expect(JSON.parse(lines[2] ?? "").changed).toEqual({ a: [{ isr: [1], logs: { 1: [] } }] })
    expect(JSON.parse(lines[3] ?? "")).toMatchObject({
      errors: { a: "NOT_ENOUGH_REPLICAS" },
      changed: { constructor: null },
    })
  })

  it.each([
    ["", /^t:1:1: expected a line of a recording/],
    [head?.replace("tape/1", "tape/2"), /^t:1:1: format: .*quorate-tape\/1/],
    [`${head}\n${lines[0]?.slice(0, 40)}`, /^t:2:1: expected a line of a recording/],
    [`${head}\n{}`, /^t:2:1: expected either `server` or `requests`/],
    [`${head}\n{"server":{"is":"kill","role":"broker","id":3}}`, /^t:2:1: server.id: expected at most 2, found 3/],
    [`${head}\n{"requests":{"a":{"is":"burn"}}}`, /^t:2:1: requests.a.is: /],
    [`${head}\n{"requests":{},"errors":{"a":"X"}}`, /^t:2:1: errors.a: expected a request/],
    [`${head}\n{"requests":{},"changed":{"a":[{"isr":"all"}]}}`, /^t:2:1: changed.a.0.isr: /],
  ])("is refused at the line that is wrong: %#", (text, message) => {
    expect(() => parseRecording(text ?? "", "t")).toThrow(message)
  })
})
