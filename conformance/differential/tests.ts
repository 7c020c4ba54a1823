import { afterAll, beforeAll, expect, test } from "vitest"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { errorCode } from "../../tools/wire/kafka/errors.ts"
import { compareWithKafka } from "./campaign.ts"
import { type ComparedRelease, releases, startKafka } from "./kafka.ts"
import { formatFindings } from "./report.ts"
import { idempotence } from "./subjects/idempotence.ts"
import { subjects } from "./subjects/index.ts"

/** Compares a served cluster with a release of Kafka. */
export function testAgainstKafka(release: ComparedRelease): void {
  let kafka: RealKafkaCluster
  beforeAll(async () => {
    kafka = await startKafka(release)
  })
  afterAll(() => kafka?.close())

  test.each(Object.entries(subjects))(
    "a served cluster gives the same responses as Kafka: %s",
    async (name, subject) => {
      const outcome = await compareWithKafka({
        release,
        port: kafka.port(1),
        subjects: { [name]: subject },
        requests: 80,
        seed: 1,
      })
      expect(formatFindings(outcome)).toBe("")
      expect(outcome.requests).toBeGreaterThanOrEqual(80)
    },
  )

  test.runIf(release === releases[0])("only a mutant differs, and that shrinks to two writes", async () => {
    const set = { "kafka.sequenceGap": "accepted" }
    const plan = { release, port: kafka.port(1), subjects: { idempotence }, seed: 1 }
    const { findings, requests } = await compareWithKafka({ ...plan, requests: 1000, shrinks: 25, set })

    expect(formatFindings(await compareWithKafka({ ...plan, requests: 3 * requests }))).toBe("")
    expect([...findings.values()]).toMatchObject([
      {
        difference: { kafka: errorCode("OUT_OF_ORDER_SEQUENCE_NUMBER"), served: 0 },
        calls: [{ command: "produce" }, { command: "produce" }],
      },
    ])
  })
}
