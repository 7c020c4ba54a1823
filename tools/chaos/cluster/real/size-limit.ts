import { findError } from "../../../wire/kafka/errors.ts"
import { writeBatch } from "../../../wire/kafka/records.ts"
import type { DirectClient } from "./client.ts"
import type { RealMetadata } from "./metadata.ts"

const setting = "max.message.bytes"

/**
 * A batch whose last byte is changed, so that its checksum is wrong. A broker checks the size of a batch before its
 * checksum. So the error tells which limit applies, and the batch is never stored.
 */
function createProbe(): Buffer {
  const batch = writeBatch(["probe"])
  return batch.fill(1, batch.length - 1)
}

/** Makes the brokers reject each write to a topic as too large. Returns the function that restores the limit. */
export async function lowerSizeLimit(
  client: DirectClient,
  metadata: RealMetadata,
  topic: string,
): Promise<() => Promise<void>> {
  async function apply(limit: string | null, expected: string): Promise<void> {
    await metadata.configure(topic, { [setting]: limit })
    await client.until(`the size limit of ${topic} to change`, async () => {
      const probes = metadata.partitions
        .filter((one) => one.topic === topic)
        .map(({ leader, index }) => {
          const topicData = [{ name: topic, partitionData: [{ index, records: createProbe() }] }]
          return client.ask(leader, "Produce", { acks: 1, topicData })
        })
      return probes.length > 0 && (await Promise.all(probes)).every((response) => findError(response) === expected)
    })
  }
  const before = await metadata.readSetting(topic, setting)
  await apply("1", "MESSAGE_TOO_LARGE")
  return () => apply(before, "CORRUPT_MESSAGE")
}
