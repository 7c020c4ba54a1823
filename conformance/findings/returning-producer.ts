import type { RecordedFindingResult } from "./finding.ts"
import type { ProducerScript } from "./one-broker.ts"

/** The coordinator takes the abort of a fenced producer for a retry, and answers with the epoch of its successor. */
export const returningProducer: ProducerScript<RecordedFindingResult> = {
  says: "Real Kafka gives a fenced producer the epoch of its successor, and loses a record that it commits.",
  control: "the successor follows KIP-890 too, and the old producer stays fenced",
  async perform(steps, isControl) {
    const old = await steps.start("A", "KIP-890")
    const successor = await steps.start("B", isControl ? "KIP-890" : "KIP-98")
    await successor.begin()
    await steps.write(successor, "orders", "b1")
    await steps.end(successor, "abort")

    await old.begin()
    await steps.write(old, "orders", "a1")
    // For Java's producer, the refusal of a record only calls for an abort. The refusal of that abort is fatal.
    if (await steps.end(old, "abort")) {
      await old.begin()
      await steps.write(old, "orders", "a2")
      await steps.write(old, "payments", "a3")
      await steps.end(old, "commit")
    }

    await successor.begin()
    if (await steps.write(successor, "payments", "b2")) await steps.end(successor, "commit")
    return steps.judge()
  },
}
