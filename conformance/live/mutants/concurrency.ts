import { errorCode } from "../../../tools/wire/kafka/errors.ts"
import { newBatch, type WireBatch } from "../../../tools/wire/kafka/records/batch.ts"
import { readBatches, writeBatches } from "../../../tools/wire/kafka/records.ts"
import {
  acknowledgedPartitions,
  type EditableRequest,
  editBatches,
  editRecords,
  editRequest,
  editResponse,
  type FilterHooks,
  fetchedPartitions,
  type ServerMutant,
  writtenPartitions,
} from "../server-mutant.ts"
import { concurrentTransactions } from "./concurrent-transactions.ts"

/** A mutant for the second phase. One that `restarts` is tested with a fault, which sets `hasRestarted`. */
export interface ConcurrentServerMutant extends Pick<ServerMutant, "rule" | "wrong"> {
  readonly restarts?: boolean
  hooks(machine: { readonly hasRestarted: boolean }): FilterHooks
}

const batchesIn = (request: EditableRequest<"Produce">): readonly WireBatch[] =>
  writtenPartitions(request).flatMap(({ records }) => readBatches(records))
const valuesIn = (request: EditableRequest<"Produce">): readonly string[] =>
  batchesIn(request).flatMap(({ records }) => records.map(({ value }) => `${value}`))
const isPlain = (request: EditableRequest<"Produce">): boolean =>
  batchesIn(request).every(({ producer }) => producer.id < 0n)

const reverseValues = (batch: WireBatch): WireBatch => ({
  ...batch,
  records: batch.records.map((record, index) => ({ ...record, value: batch.records.at(-1 - index)?.value ?? null })),
})

/** A hook for fetches that leaves out the records with some values. */
const hideRecords = (isHidden: (value: string) => boolean): NonNullable<FilterHooks["Fetch"]> =>
  editResponse((response) =>
    editRecords(fetchedPartitions(response), (record) => (isHidden(`${record.value}`) ? [] : record)),
  )

const logs: readonly ConcurrentServerMutant[] = [
  {
    rule: "acknowledged-records-survive",
    wrong: "loses a write that follows one of another client, and gives it the same offset",
    hooks() {
      const last = new Map<unknown, { readonly socket: unknown; readonly baseOffset: number }>()
      return {
        async Produce({ request, socket, forward }) {
          const index = writtenPartitions(request)[0]?.index ?? 0
          const before = last.get(index)
          last.delete(index)
          if (before !== undefined && before.socket !== socket && isPlain(request))
            return {
              responses: [{ name: request.topicData[0]?.name ?? "", partitionResponses: [{ index, ...before }] }],
            }
          const response = await forward()
          for (const { baseOffset } of acknowledgedPartitions(response)) last.set(index, { socket, baseOffset })
          return response
        },
      }
    },
  },
  {
    rule: "acknowledged-records-survive",
    wrong: "loses its last 20 records at a restart",
    restarts: true,
    hooks(machine) {
      let last: readonly string[] = []
      return {
        Produce: editRequest((request) => {
          if (!machine.hasRestarted) last = [...last, ...valuesIn(request)].slice(-20)
        }),
        Fetch: hideRecords((value) => machine.hasRestarted && last.includes(value)),
      }
    },
  },
  {
    rule: "cluster-serves-again",
    wrong: "elects no leader after a restart",
    restarts: true,
    hooks: (machine) => ({
      Metadata: editResponse(({ topics }) => {
        if (machine.hasRestarted)
          for (const partition of topics.flatMap(({ partitions }) => partitions)) partition.leaderId = -1
      }),
    }),
  },
  {
    rule: "consumers-read-what-stays",
    wrong: "shows a record with acks=1 once, and then loses it",
    hooks() {
      const reads = new Map<string, number>()
      return {
        Produce: editRequest((request) => {
          if (request.acks !== -1) for (const value of valuesIn(request)) reads.set(value, 0)
        }),
        Fetch: hideRecords((value) => {
          const before = reads.get(value)
          if (before !== undefined) reads.set(value, before + 1)
          return (before ?? 0) > 0
        }),
      }
    },
  },
  {
    rule: "consumers-read-what-was-sent",
    wrong: "writes a batch of three records, and then refuses it",
    hooks: () => ({
      Produce: editResponse((response, { request }) => {
        if (isPlain(request) && valuesIn(request).length === 3)
          for (const partition of acknowledgedPartitions(response)) partition.errorCode = errorCode("MESSAGE_TOO_LARGE")
      }),
    }),
  },
  {
    rule: "records-appear-once",
    wrong: "does not know idempotent producers",
    hooks: () => ({
      Produce: editRequest((request) =>
        editBatches(writtenPartitions(request), (batch) => (batch.kind === "plain" ? newBatch(batch.records) : batch)),
      ),
    }),
  },
  {
    rule: "records-keep-their-order",
    wrong: "stores a batch with acks=1 backwards",
    hooks: () => ({
      Produce: editRequest((request) => request.acks === -1 || editBatches(writtenPartitions(request), reverseValues)),
    }),
  },
  {
    rule: "sequences-are-in-order",
    wrong: "stores the batch of an idempotent producer backwards, and names no offset",
    hooks: () => ({
      async Produce({ request, forward }) {
        if (isPlain(request)) return forward()
        editBatches(writtenPartitions(request), reverseValues)
        const response = await forward()
        for (const partition of acknowledgedPartitions(response)) partition.baseOffset = -1
        return response
      },
    }),
  },
  {
    rule: "logs-have-no-gaps",
    wrong: "spends an offset behind each batch",
    hooks: () => ({
      Produce: editRequest(
        (request) =>
          isPlain(request) &&
          editBatches(writtenPartitions(request), ({ records }) =>
            newBatch([...records, { timestamp: Date.now(), value: "gap" }]),
          ),
      ),
      Fetch: hideRecords((value) => value === "gap"),
    }),
  },
  {
    rule: "one-leader-per-epoch",
    wrong: "stamps batches with a leader epoch when they are read",
    hooks() {
      let leaderEpoch = 0
      return {
        Fetch: editResponse((response) => {
          leaderEpoch += 1
          editBatches(fetchedPartitions(response), (batch) => ({ ...batch, leaderEpoch }))
        }),
      }
    },
  },
  {
    rule: "polls-go-forward",
    wrong: "sends the batches of a fetch twice",
    hooks: () => ({
      Fetch: editResponse((response) => editBatches(fetchedPartitions(response), (batch) => [batch, batch])),
    }),
  },
  {
    rule: "polls-skip-nothing",
    wrong: "answers a fetch with its newest batch only",
    hooks: () => ({
      Fetch: editResponse((response) => {
        for (const partition of fetchedPartitions(response))
          partition.records = writeBatches(readBatches(partition.records).slice(-1))
      }),
    }),
  },
]

export const concurrentServerMutants: readonly ConcurrentServerMutant[] = [...logs, ...concurrentTransactions]
