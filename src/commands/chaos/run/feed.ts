import { contentText } from "../judge/differences.ts"
import { namesOf } from "../judge/fields.ts"
import { fixedInputs, type GivenRecord, generatedAt, type PlacedRecord } from "./inputs.ts"
import type { Pace } from "./pace.ts"
import { partitionsOf, unlessLeaderless } from "./partitions.ts"
import type { Stage } from "./stage.ts"
import { contentOf } from "./topics.ts"

async function write({ cluster, journal }: Stage, { id, topic, ...record }: PlacedRecord): Promise<void> {
  const key = contentOf(record.key)
  const headers = Object.entries(record.headers ?? {}).map(([name, data]) => [name, contentOf(data)] as const)
  const content = { key, value: contentOf(record.value), headers }
  // A mere number would not tell the user which record is meant.
  const input = {
    id,
    topic,
    key,
    names: namesOf(content),
    ...(/^record \d+$/.test(id) && { says: contentText(content) }),
  }
  journal.add("input", { ...input, outcome: "offered" })
  const offset = await cluster.produce(topic, record, Number.POSITIVE_INFINITY)
  const [broker] = unlessLeaderless(() => [cluster.leaderOf(topic, record.partition)])
  if (!journal.isOver)
    journal.add("input", {
      ...input,
      outcome: "accepted",
      place: { partition: `${topic}-${record.partition}`, offset, broker },
    })
}

/** Writes the given records to the input topics, or else generated ones. */
export async function feed(stage: Stage, pace: Pace, given: readonly GivenRecord[] | undefined): Promise<void> {
  const { setup, journal, cluster } = stage
  const partitions = partitionsOf(cluster)
  const widths = (topic: string): number => partitions.filter((one) => one.topic === topic).length
  const fixed = fixedInputs(setup, widths, given)
  if (fixed === undefined)
    for (let index = 0; (await pace.hasTurn(index)) && !journal.isOver; index += 1)
      await write(stage, generatedAt(setup, widths, index))
  else
    for (const [index, record] of fixed.entries()) {
      await pace.turnOf(index, fixed.length)
      if (!journal.isOver) await write(stage, record)
    }
}
