import { step, subject } from "../subject.ts"
import { batchPlan, bytesOf } from "./batches.ts"
import {
  configure,
  createLogs,
  deleteRecords,
  epochEnd,
  fetch,
  type Logs,
  listOffsets,
  produce,
  writeChoices,
} from "./logs.ts"

/** Writes without a producer id, and all ways to read them. */
export const records = subject(createLogs, {
  produce: step(12, { ...writeChoices, batch: batchPlan }, (logs: Logs, { batch, ...write }) =>
    produce(logs, write, () => bytesOf(batch)),
  ),
  fetch,
  listOffsets,
  epochEnd,
  deleteRecords,
  configure,
  changeInternal: step(1, { batch: batchPlan }, async ({ pair }: Logs, { batch }) => {
    const name = "__consumer_offsets"
    await pair.call(
      "Produce",
      { acks: 1, topicData: [{ name, partitionData: [{ records: bytesOf(batch) }] }] },
      { min: 3, max: 12 },
    )
    await pair.call("DeleteRecords", { topics: [{ name, partitions: [{ offset: 0 }] }] })
  }),
})
