import { test } from "vitest"
import { kafkajsLostRecord } from "./kafkajs-lost-record.ts"

test.concurrent.for([false, true])(
  "kafkajs loses a record on real Kafka only if a response is lost (control: %s)",
  async (isControl, { expect }) => {
    expect(await kafkajsLostRecord.reproduce({ release: "kafka-4.4.0", isControl, say() {} })).toMatchObject({
      isViolated: !isControl,
    })
  },
)
