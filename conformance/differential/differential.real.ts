import { afterAll, beforeAll, describe, expect, test } from "vitest"
import type { RealKafkaCluster } from "../../src/real-servers/kafka-cluster.ts"
import { errorCode } from "../../src/wire/kafka/errors.ts"
import { compareWithKafka } from "./campaign.ts"
import { releases, startKafka } from "./kafka.ts"
import { formatFindings } from "./report.ts"
import { idempotence } from "./subjects/idempotence.ts"
import { subjects } from "./subjects/index.ts"

describe.each(releases)("Kafka %s", (release) => {
  let kafka: RealKafkaCluster
  beforeAll(async () => {
    kafka = await startKafka(release)
  })
  afterAll(() => kafka?.close())

  test.each(Object.entries(subjects))("and a served cluster give the same responses: %s", async (name, subject) => {
    const outcome = await compareWithKafka({
      release,
      port: kafka.port(1),
      subjects: { [name]: subject },
      requests: 80,
      seed: 1,
    })
    expect(formatFindings(outcome)).toBe("")
    expect(outcome.requests).toBeGreaterThanOrEqual(80)
  })

  test.runIf(release === releases[0])("differs from a mutant, and the difference shrinks to two writes", async () => {
    const set = { "kafka.sequenceGap": "accepted" }
    const { findings } = await compareWithKafka({
      release,
      port: kafka.port(1),
      subjects: { idempotence },
      requests: 1000,
      seed: 1,
      shrinks: 25,
      set,
    })
    expect([...findings.values()]).toMatchObject([
      {
        difference: { kafka: errorCode("OUT_OF_ORDER_SEQUENCE_NUMBER"), served: 0 },
        calls: [{ command: "produce" }, { command: "produce" }],
      },
    ])
  })
})
