import type { FindingResult } from "./finding.ts"
import type { ProducerScript } from "./one-broker.ts"
import { broker } from "./producer-steps.ts"

/** While a transaction is open, the coordinator does not check the epoch that an InitProducerId names. */
export const abortedSuccessor: ProducerScript<FindingResult> = {
  says: "Real Kafka lets a fenced producer abort the transaction of its successor.",
  control: "the successor begins its transaction after the request of the fenced producer, and commits it",
  async perform(steps, isControl) {
    const old = await steps.start("A", "KIP-98")
    const successor = await steps.start("B", "KIP-890")
    // Java's producer sends only this request when it aborts after a send that failed inside the client.
    const raise = () => steps.step("A asks to bump its epoch 0", old.init(broker, { namesEpoch: true }))

    if (isControl) await raise()
    await successor.begin()
    if (!(await steps.write(successor, "orders", "b1"))) throw new Error("Kafka rejected the record of the successor.")
    if (!isControl) await raise()
    const isViolated = !(await steps.end(successor, "commit"))

    // `judge` allows a commit that fails, so the history decides nothing here.
    const { logs } = await steps.judge()
    const result = isViolated ? "violated: the successor cannot commit." : "allowed: the successor has committed."
    return { isViolated, result: [result], logs }
  },
}
