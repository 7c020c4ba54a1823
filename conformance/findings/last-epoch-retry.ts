import { initProducer } from "../../tools/wire/recorder/kafka/calls/transactions.ts"
import type { FindingResult } from "./finding.ts"
import type { ProducerScript } from "./one-broker.ts"
import { broker } from "./producer-steps.ts"
import { requireOk } from "./scripted-producer.ts"

/** The last epoch that a producer can get. */
const lastEpoch = 32_766

/** The coordinator throws if the epochs have run out, before it checks whether a request is a retry. */
export const lastEpochRetry: ProducerScript<FindingResult> = {
  says: "Real Kafka responds to the retry of an InitProducerId with a fatal error at the last epoch. The retry is made by hand.",
  control: "the same requests at epoch 1, and the retry succeeds",
  async perform(steps, isControl) {
    const epoch = isControl ? 1 : lastEpoch - 1
    const producer = await steps.start("A", "KIP-98")
    for (let raises = 0; raises < epoch; raises++)
      await requireOk("a bump", producer.init(broker, { namesEpoch: true }))
    await steps.step(`A has bumped its epoch to ${epoch}`, { type: "ok" })

    const plain = initProducer(producer.instance.transactionalId)
    const raise = () => producer.ask(broker, { ...plain, request: { ...plain.request, ...producer.instance } }, "send")
    if (!(await steps.step("A asks to bump it once more", raise()))) throw new Error("Kafka rejected the bump.")
    const isViolated = !(await steps.step("A sends that request again", raise()))
    return {
      isViolated,
      result: [isViolated ? "violated: the retry fails." : "allowed: the retry succeeds."],
      logs: [],
    }
  },
}
