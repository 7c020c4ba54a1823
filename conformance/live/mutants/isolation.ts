import { readBatches } from "../../../tools/wire/kafka/records.ts"
import { editRequest, editResponse, fetchedPartitions, type ServerMutant } from "../server-mutant.ts"

export const isolationMutants: readonly ServerMutant[] = [
  {
    rule: "aborted-records-stay-hidden",
    wrong: "leaves out the list of aborted transactions when a limit cuts its answer short",
    hooks: () => ({
      Fetch: editResponse((response, { request }) => {
        if (request.maxBytes < 1000) for (const part of fetchedPartitions(response)) part.abortedTransactions = []
      }),
    }),
  },
  {
    rule: "open-transactions-stay-hidden",
    wrong: "ignores the isolation level of a fetch",
    hooks: () => ({ Fetch: editRequest((request) => Object.assign(request, { isolationLevel: 0 })) }),
  },
  {
    rule: "transactional-records-are-read",
    wrong: "reports every transaction as aborted",
    hooks: () => ({
      Fetch: editResponse((response) => {
        for (const part of fetchedPartitions(response))
          part.abortedTransactions = readBatches(part.records).map(({ producer, firstOffset }) => ({
            producerId: producer.id,
            firstOffset,
          }))
      }),
    }),
  },
  {
    rule: "last-stable-offset-stops-at-open-transactions",
    wrong: "gives the high watermark as the last stable offset",
    hooks: () => ({ ListOffsets: editRequest((request) => Object.assign(request, { isolationLevel: 0 })) }),
  },
]
