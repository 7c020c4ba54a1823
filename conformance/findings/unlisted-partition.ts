import { CoordinatorFailover } from "./coordinator-failover.ts"
import type { RecordedFindingResult, ReproducibleFinding } from "./finding.ts"
import { type KafkaFixture, until } from "./fixture.ts"
import { requireOk, type ScriptedProducer } from "./scripted-producer.ts"

/** Adds the partition and writes the record. Like any producer, it repeats a request after the coordinator has moved. */
async function write(failover: CoordinatorFailover, producer: ScriptedProducer, topic: string, value: string) {
  const coordinator = () => failover.coordinator
  await requireOk(topic, producer.add(coordinator, `${topic}-0`))
  await requireOk(value, producer.produce(1, `${topic}-0`, value))
}

/**
 * A new coordinator confirms that a partition is in the transaction, by a record that is not committed. The next coordinator lacks
 * that record, so the commit sends no marker to the partition. The next transaction that writes there decides in its place.
 */
async function steps(failover: CoordinatorFailover, fixture: KafkaFixture): Promise<void> {
  const { view } = failover
  const producer = failover.producer("producer")
  await requireOk("the producer", producer.init(1))
  await producer.begin()
  await write(failover, producer, "payments", "p1")
  await fixture.show("a transaction writes p1")

  await failover.pauseThird()
  const written = write(failover, producer, "orders", "o1")
  // If a step fails in the meantime, its error is the one to report.
  written.catch(() => {})
  await until("orders in the state at broker 2", () => view.transactionAt(2)?.topics.includes("orders") === true)
  await fixture.show("it sends o1, which waits until orders is added")

  await failover.electSecond()
  const isConfirmed = await failover.happensSoon(() => view.entriesAt(1, "orders").includes("o1"))
  await fixture.show(`elect broker 2: it ${isConfirmed ? "confirms" : "does not confirm"} that orders is added`)

  await failover.stopSecond()
  await failover.resumeThird()
  await written
  await requireOk("the commit", producer.end(3, "commit"))
  await until("the end of the commit", () => view.transactionAt(3)?.status === "CompleteCommit")
  await fixture.show("o1 is acknowledged, and the commit succeeds")
  await failover.read()

  await producer.begin()
  await write(failover, producer, "orders", "o2")
  await requireOk("the abort", producer.end(3, "abort"))
  await until("the end of the abort", () => view.transactionAt(3)?.status === "CompleteAbort")
  await fixture.show("the next transaction writes o2, and aborts")
}

export const unlistedPartition: ReproducibleFinding<RecordedFindingResult> = {
  says: "Real Kafka acknowledges a commit, and later aborts one of its records.",
  control: "the same steps, but broker 3 catches up before broker 2 shuts down, and both records are visible",
  releases: ["kafka-4.4.0", "kafka-3.9.1"],
  reproduce: (attempt) => CoordinatorFailover.run(attempt, steps),
}
