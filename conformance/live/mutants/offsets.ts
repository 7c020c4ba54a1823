import {
  type EditableResponse,
  editRequest,
  editResponse,
  type FilterHooks,
  type ServerMutant,
} from "../server-mutant.ts"
import { offsetRequestPartitions, offsetResponsePartitions, swapError } from "./log-hooks.ts"

type Part = EditableResponse<"ListOffsets">["topics"][number]["partitions"][number]

const latest = -1
const earliest = -2
const largestTime = -3

/** Changes the responses to those requests whose time passes a test. */
const withOffsets = (isMeant: (time: number) => boolean, change: (part: Part) => Partial<Part>) => (): FilterHooks => ({
  ListOffsets: editResponse((response, { request }) => {
    if (offsetRequestPartitions(request).every(({ timestamp }) => isMeant(timestamp)))
      for (const part of offsetResponsePartitions(response)) Object.assign(part, change(part))
  }),
})

const withCuts = (change: (offset: number) => number) => (): FilterHooks => ({
  DeleteRecords: editRequest(({ topics }) => {
    for (const part of topics.flatMap(({ partitions }) => partitions)) part.offset = change(part.offset)
  }),
})

export const offsetMutants: readonly ServerMutant[] = [
  {
    rule: "latest-offset-follows-all-records",
    wrong: "gives the offset of the last record as the latest",
    hooks: withOffsets(
      (time) => time === latest,
      ({ offset }) => ({ offset: Math.max(0, offset - 1) }),
    ),
  },
  {
    rule: "latest-offset-is-the-next-offset",
    wrong: "adds 1 to the latest offset",
    hooks: withOffsets(
      (time) => time === latest,
      ({ offset }) => ({ offset: offset + 1 }),
    ),
  },
  {
    rule: "earliest-offset-is-the-log-start",
    wrong: "always gives 0 as the earliest offset",
    hooks: withOffsets(
      (time) => time === earliest,
      () => ({ offset: 0 }),
    ),
  },
  {
    rule: "times-find-their-first-record",
    wrong: "looks for the first record after a time",
    hooks: () => ({
      ListOffsets: editRequest((request) => {
        for (const part of offsetRequestPartitions(request)) if (part.timestamp >= 0) part.timestamp += 1
      }),
    }),
  },
  {
    rule: "largest-time-finds-its-record",
    wrong: "does not know the request for the largest time",
    hooks: withOffsets(
      (time) => time === largestTime,
      () => ({ offset: -1 }),
    ),
  },
  {
    rule: "found-offsets-come-with-their-time",
    wrong: "does not fill in the timestamp",
    hooks: withOffsets(
      () => true,
      () => ({ timestamp: -1 }),
    ),
  },
  { rule: "only-earlier-records-are-deleted", wrong: "always deletes all records", hooks: withCuts(() => -1) },
  {
    rule: "logs-start-where-they-were-cut",
    wrong: "deletes only whole segments of four records",
    hooks: withCuts((offset) => offset - (offset % 4)),
  },
  {
    rule: "deleting-again-changes-nothing",
    wrong: "answers DeleteRecords with the offset of the request",
    hooks: () => ({
      DeleteRecords: editResponse(({ topics }, { request }) => {
        const offset = request.topics[0]?.partitions[0]?.offset ?? -1
        for (const part of topics.flatMap(({ partitions }) => partitions)) if (offset >= 0) part.lowWatermark = offset
      }),
    }),
  },
  {
    rule: "deleting-beyond-the-end-is-refused",
    wrong: "accepts DeleteRecords at any offset",
    hooks: () => ({ DeleteRecords: swapError("OFFSET_OUT_OF_RANGE", "NONE") }),
  },
  {
    rule: "deleted-records-are-gone",
    wrong: "answers a fetch below the start with no records",
    hooks: () => ({ Fetch: swapError("OFFSET_OUT_OF_RANGE", "NONE") }),
  },
]
