import { errorCode } from "../../../tools/wire/kafka/errors.ts"
import type { WireRecord } from "../../../tools/wire/kafka/records/batch.ts"
import {
  editBatches,
  editRecords,
  editRequest,
  editResponse,
  type FilterHooks,
  fetchedPartitions,
  type ServerMutant,
} from "../server-mutant.ts"
import { fetchRequestPartitions, swapError } from "./log-hooks.ts"

type Part = ReturnType<typeof fetchedPartitions>[number]

const withParts = (edit: (part: Part) => unknown) => (): FilterHooks => ({
  Fetch: editResponse((response) => fetchedPartitions(response).map(edit)),
})

const withRecords = (change: (record: WireRecord) => Partial<WireRecord>) => (): FilterHooks => ({
  Fetch: editResponse((response) =>
    editRecords(fetchedPartitions(response), (record) => ({ ...record, ...change(record) })),
  ),
})

export const fetchMutants: readonly ServerMutant[] = [
  {
    rule: "logs-can-be-read",
    wrong: "calls the end of a log out of range",
    hooks: withParts((part) => {
      if (!part.records?.length) part.errorCode = errorCode("OFFSET_OUT_OF_RANGE")
    }),
  },
  {
    rule: "records-are-read-in-order",
    wrong: "skips the batch in which the offset lies",
    hooks: () => ({
      Fetch: editResponse((response, { request }) => {
        const from = fetchRequestPartitions(request)[0]?.fetchOffset ?? 0
        editBatches(fetchedPartitions(response), (batch) => (batch.firstOffset < from ? [] : batch))
      }),
    }),
  },
  {
    rule: "values-come-back",
    wrong: "stores at most 64 KiB of a value, and an empty value in place of null",
    hooks: withRecords(({ value }) => ({ value: value?.subarray(0, 65_536) ?? Buffer.alloc(0) })),
  },
  { rule: "keys-come-back", wrong: "drops keys", hooks: withRecords(() => ({ key: null })) },
  {
    rule: "headers-come-back",
    wrong: "keeps headers in a map",
    hooks: withRecords(({ headers }) => ({ headers: [...new Map(headers)] })),
  },
  {
    rule: "timestamps-come-back",
    wrong: "gives each record the time of the fetch",
    hooks: withRecords(() => ({ timestamp: Date.now() })),
  },
  {
    rule: "fetches-make-progress",
    wrong: "cuts its answer at the limit, even inside the first batch",
    hooks: () => ({
      Fetch: editResponse((response, { request }) => {
        for (const part of fetchedPartitions(response))
          part.records = part.records?.subarray(0, request.maxBytes) ?? null
      }),
    }),
  },
  {
    rule: "fetches-keep-their-limit",
    wrong: "ignores limits",
    hooks: () => ({
      Fetch: editRequest((request) => {
        request.maxBytes = 1 << 20
        for (const part of fetchRequestPartitions(request)) part.partitionMaxBytes = 1 << 20
      }),
    }),
  },
  {
    rule: "high-watermark-follows-all-records",
    wrong: "gives the last offset as the high watermark",
    hooks: withParts((part) => Object.assign(part, { highWatermark: Math.max(0, part.highWatermark - 1) })),
  },
  {
    rule: "high-watermark-is-the-next-offset",
    wrong: "adds 1 to the high watermark",
    hooks: withParts((part) => Object.assign(part, { highWatermark: part.highWatermark + 1 })),
  },
  {
    rule: "fetches-name-the-log-start",
    wrong: "does not fill in the log start",
    hooks: withParts((part) => Object.assign(part, { logStartOffset: -1 })),
  },
  {
    rule: "fetches-beyond-the-end-are-refused",
    wrong: "answers a fetch beyond the end with no records",
    hooks: () => ({ Fetch: swapError("OFFSET_OUT_OF_RANGE", "NONE") }),
  },
  {
    rule: "each-partition-returns-its-records",
    wrong: "numbers the partitions of an answer by their place",
    hooks: () => ({
      Fetch: editResponse((response) => {
        const parts = fetchedPartitions(response)
        if (parts.length > 1) for (const [at, part] of parts.entries()) part.partitionIndex = at
      }),
    }),
  },
  {
    rule: "writes-wake-waiting-fetches",
    wrong: "never lets a fetch wait",
    hooks: () => ({ Fetch: editRequest((request) => Object.assign(request, { maxWaitMs: 0 })) }),
  },
  {
    rule: "sessions-deliver-new-records",
    wrong: "opens sessions, and answers only for the partitions that a request names",
    hooks: () => ({
      Fetch: editResponse((response, { request }) => {
        if (request.topics.length === 0) response.responses = []
      }),
    }),
  },
  {
    rule: "sessions-check-their-epoch",
    wrong: "accepts any epoch of a session",
    hooks: () => ({ Fetch: swapError("INVALID_FETCH_SESSION_EPOCH", "NONE") }),
  },
]
