import { type ServedCluster, startCluster } from "../../../serve/index.ts"
import { groupBy } from "../../../support/collections.ts"
import { QuorateError } from "../../../support/errors.ts"
import { runShell } from "../core/shell.ts"
import { feed } from "./feed.ts"
import { inputsMax, openHttpFront } from "./http-front.ts"
import type { GivenRecord } from "./inputs.ts"
import type { Pace } from "./pace.ts"
import { partitionsOf } from "./partitions.ts"
import type { Stage } from "./stage.ts"
import { bytesOf } from "./topics.ts"

/** Faults hold the command's requests back, so it then gets this multiple of its time limit. */
const faultSlowdown = 10

/** The records of all topics, in the order of the requests that wrote them. */
function capture(cluster: ServedCluster): () => readonly GivenRecord[] {
  const records: GivenRecord[] = []
  const ends = new Map<string, number[]>()
  function read(): readonly GivenRecord[] {
    for (const topic of new Set(partitionsOf(cluster).map((one) => one.topic))) {
      const from = ends.get(topic) ?? []
      ends.set(topic, from)
      // The partitions of one request take turns, so that all of them have work during a fault.
      const taken = cluster.records(topic, { from, encoding: "base64" }).sort((one, other) => one.offset - other.offset)
      for (const { partition, offset, key, value, headers } of taken) {
        from[partition] = offset + 1
        records.push({
          topic,
          partition,
          key: bytesOf(key),
          value: bytesOf(value),
          headers: Object.fromEntries(headers.map(([name, data]) => [name, bytesOf(data)])),
        })
      }
    }
    return records
  }
  cluster.watch(({ api }, moment) => {
    if (api === "Produce" && moment === "done" && records.length <= inputsMax) read()
  })
  return read
}

/**
 * Runs the user's `--load` command. It is not under test, so it produces to a cluster of its own, without faults. Its records are
 * then fed like those of a file. Returns whether it gave up early, as it may when a fault makes a request fail.
 */
export async function runLoad(stage: Stage, pace: Pace, command: string): Promise<boolean> {
  const { setup, journal, cluster, defer } = stage
  const topics = Object.fromEntries(
    [...groupBy(partitionsOf(cluster), ({ topic }) => topic)].map(([topic, { length }]) => [topic, length]),
  )
  const own = await startCluster({ brokers: 1, kafka: setup.kafka, topics })
  defer(own.stop)
  const captured = capture(own)
  const places = { brokers: own.brokers, port: await openHttpFront(stage, pace) }
  const error = await runShell(stage, "--load", command, {
    places,
    ...(journal.events.calm.length === 0 && { seconds: faultSlowdown * setup.startTimeout }),
  })
  if (journal.isOver || setup.shouldStop?.()) return true
  const hasSentRequests = journal.events.input.length > 0
  if (error && !(hasSentRequests && journal.events.fault.length > 0)) journal.add("mishap", { says: error })
  const records = captured()
  const stray = records.find(({ topic = "" }) => !setup.input.includes(topic))
  if (stray) throw new QuorateError("USAGE", `--load wrote to ${stray.topic}. Name that topic with --input`)
  if (records.length > inputsMax) throw new QuorateError("USAGE", `--load: expected at most ${inputsMax} records`)
  await feed(stage, pace, error ? [] : records)
  return error !== undefined
}
