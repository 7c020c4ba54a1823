import { groupBy } from "../../../src/support/collections.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { startCluster } from "../../serve/index.ts"
import type { ChaosCluster } from "../cluster/interface.ts"
import { adaptServedCluster } from "../cluster/served.ts"
import type { KafkaRunContext } from "../context/context.ts"
import { partitionsOf } from "../context/partitions.ts"
import { decodeBase64 } from "../context/topics.ts"
import { runShell } from "../core/shell.ts"
import { produceInputs } from "./feed.ts"
import { inputsMax, openHttpFront } from "./http-front.ts"
import type { GivenRecord } from "./inputs.ts"
import type { InputPacer } from "./pace.ts"

/** Faults hold the command's requests back, so it then gets this multiple of its time limit. */
const faultSlowdown = 10

/**
 * Collects the records that are written to a cluster, in the order of their requests. Returns the function that reads
 * them.
 */
function capture(cluster: ChaosCluster): () => readonly GivenRecord[] {
  const records: GivenRecord[] = []
  const ends = new Map<string, number[]>()
  function read(): readonly GivenRecord[] {
    for (const topic of new Set(partitionsOf(cluster).map((one) => one.topic))) {
      const from = ends.get(topic) ?? []
      ends.set(topic, from)
      // The partitions of one request take turns, so that all of them have work during a fault.
      const taken = cluster.records(topic, from).toSorted((one, other) => one.offset - other.offset)
      for (const { partition, offset, key, value, headers, timestamp } of taken) {
        from[partition] = offset + 1
        records.push({
          topic,
          partition,
          timestamp: timestamp < 0 ? undefined : timestamp,
          key: decodeBase64(key),
          value: decodeBase64(value),
          headers: Object.fromEntries(headers.map(([name, data]) => [name, decodeBase64(data)])),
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
 * Runs the user's `--load` command. It is not under test, so it produces to a cluster of its own, without faults. Its
 * records are then fed like those of a file. Returns whether it gave up early, as it may when a fault makes a request
 * fail.
 */
export async function runLoad(context: KafkaRunContext, pace: InputPacer, command: string): Promise<boolean> {
  const { setup, journal, cluster, defer } = context
  const topics = Object.fromEntries(
    [...groupBy(partitionsOf(cluster), ({ topic }) => topic)].map(([topic, { length }]) => [topic, length]),
  )
  const own = await startCluster({ brokers: 1, kafka: setup.kafka, topics })
  defer(own.stop)
  const captured = capture(adaptServedCluster(own))
  const placeholders = { brokers: own.brokers, port: await openHttpFront(context, pace) }
  const error = await runShell(context, "--load", command, {
    placeholders,
    ...(journal.events.faultsEnded.length === 0 && { seconds: faultSlowdown * setup.startTimeout }),
  })
  if (journal.isOver || setup.shouldStop?.()) return true
  const hasSentRequests = journal.events.input.length > 0
  if (error && !(hasSentRequests && journal.events.fault.length > 0)) journal.add("harnessError", { message: error })
  const records = captured()
  const stray = records.find(({ topic = "" }) => !setup.input.includes(topic))
  if (stray) throw new QuorateError("USAGE", `--load wrote to ${stray.topic}. Name that topic with --input`)
  if (records.length > inputsMax) throw new QuorateError("USAGE", `--load: expected at most ${inputsMax} records`)
  await produceInputs(context, pace, error ? [] : records)
  return error !== undefined
}
