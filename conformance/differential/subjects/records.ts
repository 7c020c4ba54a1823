import { step, subject } from "../subject.ts"
import { batchPlan, encodeBatchPlan } from "./batches.ts"
import {
  configure,
  createLogs,
  deleteRecords,
  epochEnd,
  fetch,
  type LogRun,
  listOffsets,
  produce,
  writeChoices,
} from "./logs.ts"

/** Writes without a producer id, and all ways to read them. */
export const records = subject(createLogs, {
  produce: step(12, { ...writeChoices, batch: batchPlan }, (logs: LogRun, { batch, ...write }) =>
    produce(logs, write, () => encodeBatchPlan(batch)),
  ),
  fetch,
  listOffsets,
  epochEnd,
  deleteRecords,
  configure,
  changeInternal: step(1, { batch: batchPlan }, async ({ pair }: LogRun, { batch }) => {
    const name = "__consumer_offsets"
    await pair.call(
      "Produce",
      { acks: 1, topicData: [{ name, partitionData: [{ records: encodeBatchPlan(batch) }] }] },
      { min: 3, max: 12 },
    )
    await pair.call("DeleteRecords", { topics: [{ name, partitions: [{ offset: 0 }] }] })
  }),
})
