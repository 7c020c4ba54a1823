import { errorCode } from "../../../tools/wire/kafka/errors.ts"
import { editBatches, editRequest, editResponse, fetchedPartitions, type ServerMutant } from "../server-mutant.ts"

/** Mutants for the properties of the second phase about transactions and committed offsets. */
export const concurrentTransactions: readonly ServerMutant[] = [
  {
    rule: "only-committed-is-visible",
    wrong: "lists no aborted transactions",
    hooks: () => ({
      Fetch: editResponse((response) => {
        for (const partition of fetchedPartitions(response)) partition.abortedTransactions = []
      }),
    }),
  },
  {
    rule: "one-outcome",
    wrong: "writes an abort marker for each transaction into one partition",
    hooks: () => ({
      Fetch: editResponse((response, { request }) => {
        const partitions = fetchedPartitions(response).filter(
          ({ partitionIndex }) => request.isolationLevel === 1 && partitionIndex === 2,
        )
        editBatches(partitions, (batch) => (batch.kind === "transactional" ? [] : batch))
      }),
    }),
  },
  {
    rule: "transactions-end",
    wrong: "never moves the last stable offset beyond a transaction",
    hooks: () => ({
      Fetch: editResponse((response, { request }) => {
        const partitions = fetchedPartitions(response).filter(
          ({ partitionIndex }) => request.isolationLevel === 1 && partitionIndex === 2,
        )
        editBatches(partitions, (batch) => (batch.firstOffset < 5 ? batch : []))
      }),
    }),
  },
  {
    rule: "successors-fence",
    wrong: "acknowledges the commit of a fenced producer",
    hooks: () => ({
      EndTxn: editResponse((response) => {
        if (response.errorCode === errorCode("PRODUCER_FENCED")) response.errorCode = 0
      }),
    }),
  },
  {
    rule: "processed-once",
    wrong: "stores too high an offset for a transaction",
    hooks: () => ({
      TxnOffsetCommit: editRequest(({ topics }) => {
        for (const partition of topics.flatMap(({ partitions }) => partitions)) partition.committedOffset += 1000n
      }),
    }),
  },
  {
    rule: "committed-offsets-were-sent",
    wrong: "adds one to each committed offset",
    hooks: () => ({
      OffsetCommit: editRequest(({ topics }) => {
        for (const partition of topics.flatMap(({ partitions }) => partitions)) partition.committedOffset += 1n
      }),
    }),
  },
  {
    rule: "acknowledged-offsets-survive",
    wrong: "acknowledges offsets, and stores none",
    hooks: () => ({ OffsetCommit: ({ request }) => ({ topics: request.topics }) }),
  },
]
