import { afterAll, beforeAll, describe, expect, inject, test } from "vitest"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { KafkaConnection } from "../../tools/wire/kafka/connection.ts"
import { only } from "../../tools/wire/kafka/messages.ts"
import { readRecords, writeBatch } from "../../tools/wire/kafka/records.ts"
import { listen } from "../../tools/wire/listen.ts"

/** The other suites keep all cores busy, so a response may take long. */
const timeoutMs = 60_000

describe("a real broker", () => {
  let broker: KafkaConnection
  beforeAll(async () => {
    broker = await KafkaConnection.open(inject("sharedBroker"), { timeout: timeoutMs })
    await broker.call("CreateTopics", { topics: [{ name: "t", numPartitions: 1, replicationFactor: 1 }], timeoutMs })
  })
  afterAll(async () => {
    await broker.call("DeleteTopics", { topics: [{ name: "t" }], timeoutMs })
    broker.close()
  })

  test.each([4, 5, 6, 7, 8, 9, 10, 11, 12])(
    "a batch that is written in version %i is read in it",
    async (maxVersion) => {
      const values = [`first of ${maxVersion}`, `second of ${maxVersion}`]
      const topicData = [{ name: "t", partitionData: [{ index: 0, records: writeBatch(values) }] }]
      const fetchOffset = await waitFor("an acknowledgement", async () => {
        const written = await broker.call("Produce", { acks: -1, timeoutMs: 2000, topicData }, { maxVersion })
        const answer = typeof written === "string" ? undefined : only(only(written.responses).partitionResponses)
        return answer?.errorCode === 0 && answer.baseOffset
      })
      const topics = [{ topic: "t", partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1000 }] }]
      const fetched = await broker.call("Fetch", { topics }, { maxVersion })
      if (typeof fetched === "string") throw new Error(`Fetch got no response: ${fetched}`)
      const { records, logStartOffset } = only(only(fetched.responses).partitions)
      expect(readRecords(records).slice(0, 2)).toEqual(values.map((value, index) => [fetchOffset + index, value, 0]))
      expect(logStartOffset).toBe(maxVersion < 5 ? -1 : 0)
    },
  )
})

test("an old broker gets the highest version that it knows, and no request that it does not know", async () => {
  // ApiVersions in version 0: an error code, and one API with its key and its versions.
  const refusal = ["0023", "00000001", "0012", "0000", "0002"]
  const offer = ["0000", "00000001", "0000", "0000", "0007"]
  const server = await listen((socket) =>
    socket.on("data", (request: Buffer) => {
      const version = request.readInt16BE(6)
      const id = request.subarray(8, 12).toString("hex")
      socket.write(Buffer.from(["00000010", id, ...(version === 0 ? offer : refusal)].join(""), "hex"))
    }),
  )
  const connection = await KafkaConnection.open(server.address)
  try {
    expect([undefined, 5, -1].map((most) => connection.versionOf("Produce", most))).toEqual([7, 5, undefined])
    expect(await connection.call("Metadata", {})).toBe("UNSUPPORTED_VERSION")
  } finally {
    connection.close()
    server.close()
  }
})
