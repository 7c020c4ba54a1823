import { join } from "node:path"
import { afterAll, beforeAll, describe, expect, test } from "vitest"
import { readCases } from "../../tools/test/files/cases.ts"
import { testServer } from "../../tools/test/test-server.ts"
import { listDivergences } from "../../tools/test/verdict.ts"
import { folderOf, startOtherBroker } from "../servers/other-brokers.ts"

/** For each broker, some features, and divergences that random runs of them must find. */
const brokers = [
  {
    name: "kfake",
    features: ["transactions", "idempotence", "delete-records", "committed-offsets"],
    found: [
      "aborted-records-stay-hidden",
      "epochs-count-by-partition",
      "deleting-again-changes-nothing",
      "new-groups-have-no-offsets",
    ],
  },
  {
    name: "librdkafka-mock",
    features: ["produce", "offsets", "idempotence", "transactions"],
    found: [
      "acks-0-gets-no-answer",
      "times-find-their-first-record",
      "resent-batches-are-written-once",
      "old-instances-are-fenced",
      "aborted-records-stay-hidden",
    ],
  },
] as const

describe.each(brokers)("$name", ({ name, features, found }) => {
  let broker: Awaited<ReturnType<typeof startOtherBroker>>
  beforeAll(async () => {
    broker = await startOtherBroker(name)
  })
  afterAll(() => broker?.close())

  test("shows each of its listed divergences, and passes once they are accepted", async () => {
    const replay = readCases(join(folderOf(name), "divergences.yaml"), "kafka")
    const report = await testServer(broker.url, { replay, known: replay.map(({ id }) => id) })
    expect(report).toMatchObject({ verdict: "passed", notSeen: [] })
  })

  test("random runs find them, and shrink each to a few commands", async () => {
    const report = await testServer(broker.url, { features, runs: 240 })
    const [verdict, divergences] = [report.verdict, listDivergences(report)]
    const lengths = found.map((id) => divergences.find((one) => one.id === id)?.calls?.length ?? id)
    expect(verdict).toBe("violated")
    expect(lengths.filter((length) => typeof length === "string" || length > 5)).toEqual([])
  })
})
