import type { RecordedFindingResult } from "./finding.ts"
import type { ProducerScript } from "./one-broker.ts"
import { broker } from "./producer-steps.ts"

/** For an id that it has forgotten, the coordinator gives out a new producer id, whatever the request names. */
export const revivedProducer: ProducerScript<RecordedFindingResult> = {
  says: "Real Kafka lets a fenced producer commit again after its transactional id has expired.",
  control: "the id has not expired yet, and the old producer stays fenced",
  settings: {
    "transactional.id.expiration.ms": 15_000,
    "transaction.remove.expired.transaction.cleanup.interval.ms": 500,
  },
  async perform(steps, isControl) {
    const old = await steps.start("A", "KIP-98")
    const successor = await steps.start("B", "KIP-98")
    await successor.begin()
    await steps.write(successor, "orders", "b1")
    await steps.end(successor, "commit")
    if (!isControl) await steps.expiry()

    // Java's producer sends only this request when it aborts after a send that failed inside the client.
    if (await steps.step("A asks to bump its epoch 0", old.init(broker, { namesEpoch: true }))) {
      await old.begin()
      await steps.write(old, "orders", "a1")
      await steps.end(old, "commit")
    }
    return steps.judge()
  },
}
