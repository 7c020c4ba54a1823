import { afterAll, beforeAll, expect, test } from "vitest"
import { historyOf, judgeHistory } from "../../src/index.ts"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { abortedSuccessor } from "./aborted-successor.ts"
import type { FindingResult, RecordedFindingResult } from "./finding.ts"
import { lastEpochRetry } from "./last-epoch-retry.ts"
import { lateCommit, lateMarker } from "./late-requests.ts"
import { type ProducerScript, runProducerScript, startOneBroker } from "./one-broker.ts"
import { returningProducer } from "./returning-producer.ts"
import { revivedProducer } from "./revived-producer.ts"
import { staleSequence } from "./stale-sequence.ts"

let cluster: RealKafkaCluster
let runs = 0

beforeAll(async () => {
  cluster = await startOneBroker({ release: "kafka-4.4.0" }, revivedProducer.settings)
})
afterAll(() => cluster?.close())

/** `rows` has the cells of each step: what happened, the response, and the state of the coordinator. */
async function perform<Seen extends FindingResult>(script: ProducerScript<Seen>, isControl: boolean) {
  const rows: string[] = []
  const say = (row: string) => rows.push(row.split(/ {2,}/).slice(0, 3).join(" | "))
  return { ...(await runProducerScript(cluster, script, { isControl, say }, `${++runs}`)), rows }
}

const brokenIn = ({ history }: RecordedFindingResult) => judgeHistory(historyOf(history.lines)).violation?.property

const reads = (orders: string, payments: string) => [
  `read_committed returns from orders: ${orders}`,
  `read_committed returns from payments: ${payments}`,
]

test("a fenced producer returns, commits half a transaction, and fences its successor", async () => {
  const outcome = await perform(returningProducer, false)
  expect(outcome.rows).toContain("A commits | ok | CompleteCommit")
  expect(outcome.rows).toContain("B writes b2 to payments | PRODUCER_FENCED | CompleteCommit")
  expect(outcome).toMatchObject({ isViolated: true, logs: reads("nothing", "a3") })
  expect(brokenIn(outcome)).toBe("successors-fence")
})

test("it stays fenced if its successor follows KIP-890", async () => {
  const outcome = await perform(returningProducer, true)
  expect(outcome.rows).toContain("A aborts | PRODUCER_FENCED | CompleteAbort")
  expect(outcome).toMatchObject({ isViolated: false, logs: reads("nothing", "b2") })
})

test("a fenced producer aborts the open transaction of its successor", async () => {
  const outcome = await perform(abortedSuccessor, false)
  expect(outcome.rows).toContain("A asks to bump its epoch 0 | PRODUCER_FENCED | CompleteAbort")
  expect(outcome).toMatchObject({ isViolated: true, logs: reads("nothing", "nothing") })
})

test("it does no harm between two transactions", async () => {
  const outcome = await perform(abortedSuccessor, true)
  expect(outcome.rows).toContain("A asks to bump its epoch 0 | PRODUCER_FENCED | Empty")
  expect(outcome).toMatchObject({ isViolated: false, logs: reads("b1", "nothing") })
})

test("with KIP-98, a late marker aborts a record of the next transaction", async () => {
  const outcome = await perform(lateMarker, false)
  expect(outcome).toMatchObject({ isViolated: true, logs: reads("nothing", "a3") })
  expect(brokenIn(outcome)).toBe("acknowledged-records-survive")
})

test("with KIP-890, the leader refuses that marker", async () => {
  const outcome = await perform(lateMarker, true)
  expect(outcome.rows).toContain("a duplicate abort marker arrives | INVALID_PRODUCER_EPOCH | Ongoing")
  expect(outcome).toMatchObject({ isViolated: false, logs: reads("a2", "a3") })
})

test("with KIP-98, a late EndTxn commits a record of the next transaction", async () => {
  const outcome = await perform(lateCommit, false)
  expect(outcome).toMatchObject({ isViolated: true, logs: reads("a1 a2", "nothing") })
  expect(brokenIn(outcome)).toBe("only-committed-is-visible")
})

test("with KIP-890, the coordinator refuses that EndTxn", async () => {
  const outcome = await perform(lateCommit, true)
  expect(outcome.rows).toContain("a duplicate commit arrives | PRODUCER_FENCED | Ongoing")
  expect(outcome).toMatchObject({ isViolated: false, logs: reads("a1", "nothing") })
})

test("a duplicate record after the commit makes the leader reject the next record", async () => {
  const outcome = await perform(staleSequence, false)
  expect(outcome.rows).toContain("A writes a2 to orders | OUT_OF_ORDER_SEQUENCE_NUMBER | Ongoing")
  expect(outcome.isViolated).toBe(true)
})

test("it does no harm before the commit", async () => {
  expect(await perform(staleSequence, true)).toMatchObject({ isViolated: false })
})

test("a fenced producer stays fenced while the coordinator knows its id", async () => {
  const outcome = await perform(revivedProducer, true)
  expect(outcome.rows).toContain("A asks to bump its epoch 0 | PRODUCER_FENCED | CompleteCommit")
  expect(outcome).toMatchObject({ isViolated: false, logs: reads("b1", "nothing") })
})

test("the retry of an epoch bump succeeds at a low epoch", async () => {
  expect(await perform(lastEpochRetry, true)).toMatchObject({ isViolated: false })
})

// The first run waits for the expiry, while the second one uses up its epochs.
test.concurrent("a fenced producer commits again after its id has expired", async ({ expect }) => {
  const outcome = await perform(revivedProducer, false)
  expect(outcome).toMatchObject({ isViolated: true, logs: reads("b1 a1", "nothing") })
  expect(brokenIn(outcome)).toBe("successors-fence")
})

test.concurrent("the retry of the bump to the last epoch fails", async ({ expect }) => {
  const outcome = await perform(lastEpochRetry, false)
  expect(outcome.rows).toContain("A sends that request again | UNKNOWN_SERVER_ERROR | Empty")
  expect(outcome.isViolated).toBe(true)
})
