import type { KafkaRunContext } from "../context/context.ts"
import { partitionsOf } from "../context/partitions.ts"
import { decodeContent } from "../context/topics.ts"
import { formatContent } from "../judge/differences.ts"
import { findIdCandidates } from "../judge/fields.ts"
import { fixedInputs, type GivenRecord, generateInput, type PlacedRecord } from "./inputs.ts"
import type { InputPacer } from "./pace.ts"

/* Writes the inputs to the cluster, and records each in the journal. */

/** `relativeMs` is the record's timestamp, counted from `startMs`, at which the input began. */
async function write(
  { cluster, journal }: KafkaRunContext,
  { id, topic, relativeMs, ...record }: PlacedRecord,
  startMs: number,
): Promise<void> {
  const key = decodeContent(record.key)
  const headers = Object.entries(record.headers ?? {}).map(([name, data]) => [name, decodeContent(data)] as const)
  const content = { key, value: decodeContent(record.value), headers }
  // An input without a unique key has an id such as `record 7`, which does not tell the user which record is meant. So
  // it gets a `message` with its content. `names` has the fields by which an output could refer to it.
  const input = {
    id,
    topic,
    key,
    names: findIdCandidates(content),
    ...(/^record \d+$/.test(id) && { message: formatContent(content) }),
  }
  journal.add("input", { ...input, outcome: "offered" })
  const offset = await cluster.produce(topic, { ...record, timestamp: Math.max(0, startMs + relativeMs) })
  const broker =
    cluster.partitions().find((one) => one.topic === topic && one.index === record.partition)?.leader ?? undefined
  if (!journal.isOver && offset !== undefined)
    journal.add("input", {
      ...input,
      outcome: "accepted",
      place: { partition: `${topic}-${record.partition}`, offset, broker },
    })
}

/** Writes the given records to the input topics, or else generated ones. */
export async function produceInputs(
  context: KafkaRunContext,
  pace: InputPacer,
  given: readonly GivenRecord[] | undefined,
): Promise<void> {
  const { setup, journal, cluster } = context
  const partitions = partitionsOf(cluster)
  const partitionCount = (topic: string): number => partitions.filter((one) => one.topic === topic).length
  const fixed = fixedInputs(setup, partitionCount, given)
  const startMs = Date.now()
  if (fixed === undefined)
    for (let index = 0; (await pace.hasTurn(index)) && !journal.isOver; index += 1)
      await write(context, generateInput(setup, partitionCount, index), startMs)
  else
    for (const [index, record] of fixed.entries()) {
      await pace.waitForTurn(index, fixed.length)
      if (!journal.isOver) await write(context, record, startMs)
    }
}
