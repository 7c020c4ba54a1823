import { expect, test } from "vitest"
import { checkResponses } from "../../src/oracle/history/judge-history.ts"
import { historyOf } from "../../src/oracle/history/read/history.ts"
import {
  busyCluster,
  clusterHistories,
  kraftHistories,
  randomRuns,
} from "../../test/helpers/generated/cluster-histories.ts"
import { buildClientHistory } from "./client-history.ts"

const verdict = (events: readonly object[]) => checkResponses(historyOf(events)).verdict

test("clients of the modelled cluster never see what a cluster must not show, in many runs", () => {
  for (const producer of ["givesUp", "idempotent"])
    for (const events of clusterHistories({ producer }, 100))
      expect(verdict(events), events.map((event) => JSON.stringify(event)).join("\n")).toBe("passed")
})

test.each([false, true])("nor do producers with several requests under way (pipelining: %s)", (pipelining) => {
  const topics = { orders: { partitions: 2, replicationFactor: 3, minInsyncReplicas: 2 } }
  for (const events of clusterHistories({ producer: "givesUp", produceRequests: 2, pipelining, topics }, 20))
    expect(verdict(events), events.map((event) => JSON.stringify(event)).join("\n")).toBe("passed")
})

test.each(["log", "raft", "voters"])("nor do clients of a cluster with KRaft of grain %s, in many runs", (grain) => {
  const histories = [...kraftHistories({ grain }, 100)]
  // In a rare run no request gets a response, and so there is nothing to check.
  const isAnswered = (events: readonly object[]): boolean =>
    events.some((event) => "type" in event && (event.type === "ok" || event.type === "fail"))
  expect(histories.filter(isAnswered).length).toBeGreaterThan(95)
  for (const events of histories)
    expect(verdict(events), events.map((event) => JSON.stringify(event)).join("\n")).toBe(
      isAnswered(events) ? "passed" : "unreached",
    )
})

// Each search begins with a seed that is known to find the bug. If the model changes, the other seeds follow.
test.each([
  ["followers truncate to their own high watermark (before KIP-101)", { truncation: "highWatermark" }, 981],
  ["consumers read to the end of the leader's log", { consumerReads: "logEnd" }, 47],
  ["a replica outside the ISR can lead", { uncleanElection: "on" }, 295],
])("a mutant is found from client lines alone, and its steps are allowed without it: %s", (_, kafka, firstSeed) => {
  const mutant = busyCluster(kafka)
  for (const steps of randomRuns(mutant, 1_000, firstSeed))
    if (verdict(buildClientHistory(mutant, steps)) === "violated")
      return expect(verdict(buildClientHistory(busyCluster({}), steps))).toBe("passed")
  expect.fail("1,000 runs do not find the bug")
})
