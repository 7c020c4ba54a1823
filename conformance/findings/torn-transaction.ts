import { CoordinatorFailover } from "./coordinator-failover.ts"
import { topics } from "./coordinator-view.ts"
import type { RecordedFindingResult, ReproducibleFinding } from "./finding.ts"
import { type KafkaFixture, until } from "./fixture.ts"
import { requireOk } from "./scripted-producer.ts"

/**
 * A new coordinator sends the markers of a PrepareCommit that is not committed. The next coordinator lacks that record, and aborts
 * the transaction. A partition that kept its commit marker shows its record, and the other one does not.
 */
async function steps(failover: CoordinatorFailover, fixture: KafkaFixture): Promise<void> {
  const { view } = failover
  const producer = failover.producer("producer")
  await requireOk("the producer", producer.init(1))
  await producer.begin()
  for (const partition of ["orders-0", "payments-0"] as const) await requireOk(partition, producer.add(1, partition))
  await requireOk("o1", producer.produce(1, "orders-0", "o1"))
  await requireOk("p1", producer.produce(1, "payments-0", "p1"))
  await fixture.show("a transaction writes o1 and p1")

  await failover.pauseThird()
  const commit = producer.end(1, "commit")
  await until("PrepareCommit at broker 2", () => view.transactionAt(2)?.status === "PrepareCommit")
  producer.client.close()
  await commit
  await fixture.show("the producer asks to commit, and dies without a response")

  await failover.electSecond()
  const hasSent = await failover.happensSoon(() => topics.every((topic) => view.entriesAt(1, topic).includes("COMMIT")))
  await fixture.show(`elect broker 2: it sends ${hasSent ? "the" : "no"} markers`)

  await failover.stopSecond()
  await failover.electThirdForPayments()
  await failover.resumeThird()
  await requireOk("the successor", failover.producer("successor").init(3))
  await fixture.show("the producer starts again")
}

export const tornTransaction: ReproducibleFinding<RecordedFindingResult> = {
  says: "Real Kafka shows one record of a transaction to read_committed, and aborts the other.",
  control: "the same steps, but broker 3 catches up before broker 2 shuts down, and both records are visible",
  releases: ["kafka-4.4.0", "kafka-3.9.1"],
  reproduce: (attempt) => CoordinatorFailover.run(attempt, steps),
}
