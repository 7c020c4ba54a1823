import { errorCode } from "../../../src/wire/kafka/errors.ts"
import { editAnswer, editBatches, editRequest, fetched, type WrongServer } from "../wrong-server.ts"

/** Mutants for the properties of the second phase about transactions and committed offsets. */
export const concurrentTransactions: readonly WrongServer[] = [
  {
    rule: "only-committed-is-visible",
    wrong: "lists no aborted transactions",
    hooks: () => ({
      Fetch: editAnswer((answer) => {
        for (const partition of fetched(answer)) partition.abortedTransactions = []
      }),
    }),
  },
  {
    rule: "one-outcome",
    wrong: "writes an abort marker for each transaction into one partition",
    hooks: () => ({
      Fetch: editAnswer((answer, { request }) => {
        const partitions = fetched(answer).filter(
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
      Fetch: editAnswer((answer, { request }) => {
        const partitions = fetched(answer).filter(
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
      EndTxn: editAnswer((answer) => {
        if (answer.errorCode === errorCode("PRODUCER_FENCED")) answer.errorCode = 0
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
