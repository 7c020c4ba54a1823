// Reads a real broker's data directory, because no request shows a follower's records or its saved high watermarks.

import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import type { RealKafkaCluster } from "../../real-servers/kafka-cluster.ts"
import { readRecords } from "../../wire/kafka/records.ts"

const dataOf = ({ processes }: RealKafkaCluster, broker: number): string => join(processes.folder, `${broker}`, "data")

/** The records of a partition, such as `orders-0`, in the files of a broker. */
export function readLogRecords(kafka: RealKafkaCluster, broker: number, partition: string): readonly number[] {
  const folder = join(dataOf(kafka, broker), partition)
  const read = (): readonly number[] =>
    readdirSync(folder)
      .filter((file) => file.endsWith(".log"))
      .sort()
      .flatMap((file) => readRecords(readFileSync(join(folder, file))).map(([, value]) => Number(value)))
  return unlessMissing(read) ?? []
}

/** The id of the topic that the log of a partition belongs to. Undefined until the broker has written it. */
export function readTopicId(kafka: RealKafkaCluster, broker: number, partition: string): string | undefined {
  const text = unlessMissing(() => readFileSync(join(dataOf(kafka, broker), partition, "partition.metadata"), "utf8"))
  return /^topic_id: (\S+)/m.exec(text ?? "")?.[1]
}

/** The high watermarks with which a broker would start again, by the name of the partition. */
export function readCheckpoint(kafka: RealKafkaCluster, broker: number): ReadonlyMap<string, number> {
  const text = unlessMissing(() => readFileSync(join(dataOf(kafka, broker), "replication-offset-checkpoint"), "utf8"))
  const lines = [...(text ?? "").matchAll(/^(\S+) (\d+) (\d+)$/gm)]
  return new Map(lines.map(([, topic, index, offset]) => [`${topic}-${index}`, Number(offset)]))
}

/** A broker creates and removes files while we read them. */
function unlessMissing<Read>(read: () => Read): Read | undefined {
  try {
    return read()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined
    throw error
  }
}
