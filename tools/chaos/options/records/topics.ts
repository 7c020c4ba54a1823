import { groupBy } from "../../../../src/support/collections.ts"
import { formatCount, formatList } from "../../../../src/support/text.ts"
import { optionError } from "../conflicts.ts"
import type { ChaosOptions } from "../types.ts"
import type { InputRecords, NoteCallback } from "./file.ts"

/* Decides which input topic each record of `--records` goes to. */

/** The records of one file or list, and the topic that the user has named for all of them. */
export interface RecordSet {
  readonly topic?: string | undefined
  readonly file: string
  readonly records: InputRecords
}

const topicsOf = (records: InputRecords): readonly string[] => [...new Set(records.flatMap(({ topic }) => topic ?? []))]

/** Assigns records to input topics. Without `given` topics, those of the records are the inputs. */
export function assignToInputs(
  sets: readonly RecordSet[],
  given: ChaosOptions["input"],
  note: NoteCallback,
): Pick<ChaosOptions, "input" | "records"> {
  const input = [...new Set([given ?? sets.flatMap(({ topic, records }) => topic ?? topicsOf(records))].flat())]
  const topicOf = (record: InputRecords[number] | undefined): string | undefined => record?.topic ?? input[0]
  const lists = sets.map(({ topic, records }) =>
    topic ? withTopic(topic, records) : fitToInputs(records, input, note),
  )
  // Files for different topics take turns, so that each topic has records during the faults.
  const records = [...groupBy(lists, ([first]) => topicOf(first)).values()]
    .flatMap((same) => same.flat().map((record, at, { length }) => ({ record, turn: at / length })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ record }) => record)
  for (const topic of input)
    if (!records.some((record) => topicOf(record) === topic))
      note(`the input topic ${topic} gets no records. To add some, pass --records ${topic}=FILE`)
  return { input, records }
}

const withTopic = (topic: string | undefined, records: InputRecords): InputRecords =>
  records.map((record) => ({ ...record, topic }))

/** A dump may come from a topic of another name, or hold more topics than the application reads. */
function fitToInputs(records: InputRecords, input: readonly string[], note: NoteCallback): InputRecords {
  const others = topicsOf(records).filter((topic) => !input.includes(topic))
  const kept = records.filter(({ topic }) => !topic || input.includes(topic))
  if (others.length === 0) return records
  if (kept.length > 0) {
    note(
      `skipped ${formatCount(records.length - kept.length, "record")} of ${formatList(others)}, which --input does not name`,
    )
    return kept
  }
  if (others.length > 1 || input.length > 1)
    throw optionError(
      "records",
      `expected records of ${formatList(input, "or")}, found ${formatList(others)}. To choose their topic, write TOPIC=FILE`,
    )
  note(`the records of ${others[0]} are sent to ${input[0]}`)
  return withTopic(input[0], records)
}
