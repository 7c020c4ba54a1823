import { errorCode } from "../../../tools/wire/kafka/errors.ts"
import {
  type EditableRequest,
  type EditableResponse,
  editRequest,
  editResponse,
  type FilterHooks,
  type ServerMutant,
} from "../server-mutant.ts"
import { afterWrite, ignoreErrors, refuse, swapEndTxnError, swapProduceError } from "./producer-hooks.ts"

const invalidState = { errorCode: errorCode("INVALID_TXN_STATE") }

/** Edits the response to an end that follows an end with the same epoch, with no partition or group added in between. */
function afterRepeatedEnd(edit: (response: EditableResponse<"EndTxn">) => unknown): FilterHooks {
  const ended = new Map<string, number>()
  const begin = ({ transactionalId }: { readonly transactionalId: string }): boolean => ended.delete(transactionalId)
  return {
    AddPartitionsToTxn: editRequest(begin),
    AddOffsetsToTxn: editRequest(begin),
    EndTxn: editResponse((response, { request: { transactionalId, producerEpoch } }) => {
      if (response.errorCode !== 0) return
      if (ended.get(transactionalId) === producerEpoch) edit(response)
      ended.set(transactionalId, producerEpoch)
    }),
  }
}

const offsetsIn = ({ topics }: EditableRequest<"TxnOffsetCommit">) => topics.flatMap(({ partitions }) => partitions)

const ofFirstProtocol: readonly ServerMutant[] = [
  {
    rule: "transactions-accept-writes",
    wrong: "takes only one batch for each partition and epoch",
    hooks: () => afterWrite((write) => write.batch.producer.sequence > 0 && refuse(write, "INVALID_TXN_STATE")),
  },
  {
    rule: "transactions-can-end",
    wrong: "offers old versions of EndTxn, and fails on them",
    hooks: () => ({
      EndTxn: ({ version, forward }) => (version < 3 ? { errorCode: errorCode("UNKNOWN_SERVER_ERROR") } : forward()),
    }),
  },
  {
    rule: "markers-take-one-offset",
    wrong: "writes a marker to each partition of the topic",
    hooks: () => ({
      AddPartitionsToTxn: async ({ request, forward, ask }) => {
        await ask("AddPartitionsToTxn", {
          ...request,
          topics: request.topics.map(({ name }) => ({ name, partitions: [0, 1] })),
        })
        return forward()
      },
    }),
  },
  {
    rule: "ends-can-be-repeated",
    wrong: "forgets a transaction when it ends",
    hooks: () => afterRepeatedEnd((response) => Object.assign(response, invalidState)),
  },
  {
    rule: "outcomes-are-final",
    wrong: "acknowledges an abort after the commit",
    hooks: () => ({ EndTxn: swapEndTxnError("INVALID_TXN_STATE", "NONE") }),
  },
  {
    rule: "ends-need-a-transaction",
    wrong: "acknowledges an end without a transaction",
    hooks: () => ({ EndTxn: swapEndTxnError("INVALID_TXN_STATE", "NONE") }),
  },
  {
    rule: "writes-need-an-added-partition",
    wrong: "does not ask the coordinator before a write",
    hooks: () => ignoreErrors("INVALID_TXN_STATE", "TRANSACTION_ABORTABLE"),
  },
  {
    rule: "misplaced-requests-have-an-invalid-state",
    wrong: "calls an end without a transaction an invalid request",
    hooks: () => ({ EndTxn: swapEndTxnError("INVALID_TXN_STATE", "INVALID_REQUEST") }),
  },
  {
    rule: "new-instances-get-a-new-epoch",
    wrong: "answers InitProducerId with the epoch 0 each time",
    hooks: () => ({ InitProducerId: editResponse((response) => Object.assign(response, { producerEpoch: 0 })) }),
  },
  {
    rule: "old-instances-are-fenced",
    wrong: "writes the records of a replaced producer",
    hooks: () => ignoreErrors("INVALID_PRODUCER_EPOCH"),
  },
  {
    rule: "old-instances-are-fenced",
    wrong: "acknowledges the commit of a replaced producer",
    hooks: () => ({ EndTxn: swapEndTxnError("PRODUCER_FENCED", "NONE") }),
  },
  {
    rule: "fenced-requests-name-the-epoch",
    wrong: "answers the write of a replaced producer with INVALID_TXN_STATE",
    hooks: () => swapProduceError("INVALID_PRODUCER_EPOCH", "INVALID_TXN_STATE"),
  },
  {
    rule: "offsets-commit-with-their-transaction",
    wrong: "commits the offset after the one that was sent",
    hooks: () => ({
      TxnOffsetCommit: editRequest((request) => {
        for (const partition of offsetsIn(request)) partition.committedOffset += 1n
      }),
    }),
  },
  {
    rule: "uncommitted-offsets-stay-hidden",
    wrong: "commits an offset at once",
    hooks: () => ({
      TxnOffsetCommit: editRequest(({ groupId, topics }, { ask }) => ask("OffsetCommit", { groupId, topics })),
    }),
  },
  {
    rule: "pending-offsets-are-unstable",
    wrong: "ignores requireStable",
    hooks: () => ({ OffsetFetch: editRequest((request) => Object.assign(request, { requireStable: false })) }),
  },
  {
    rule: "timeouts-have-a-maximum",
    wrong: "ignores the timeout of a transaction",
    hooks: () => ({
      InitProducerId: editRequest((request) => Object.assign(request, { transactionTimeoutMs: 60_000 })),
    }),
  },
]

const ofKip890: readonly ServerMutant[] = [
  {
    rule: "writes-join-the-transaction",
    wrong: "still waits for AddPartitionsToTxn",
    hooks: () => afterWrite((write) => refuse(write, "TRANSACTION_ABORTABLE")),
  },
  {
    rule: "offsets-join-the-transaction",
    wrong: "still waits for AddOffsetsToTxn",
    hooks: () => ({
      TxnOffsetCommit: editResponse(({ topics }) => {
        for (const partition of topics.flatMap(({ partitions }) => partitions)) Object.assign(partition, invalidState)
      }),
    }),
  },
  {
    rule: "ends-raise-the-epoch",
    wrong: "answers an end with the epoch of its request",
    hooks: () => ({
      EndTxn: editResponse((response, { request: { producerEpoch } }) => Object.assign(response, { producerEpoch })),
    }),
  },
  {
    rule: "repeated-ends-give-the-same-epoch",
    wrong: "fences an end that is sent again",
    hooks: () => afterRepeatedEnd((response) => Object.assign(response, { errorCode: errorCode("PRODUCER_FENCED") })),
  },
  {
    rule: "aborts-need-no-transaction",
    wrong: "refuses an end of an epoch without a write, as in the first protocol",
    hooks() {
      const begun = new Set<string>()
      return {
        ...afterWrite(({ batch: { producer } }) => begun.add(`${producer.id} ${producer.epoch}`)),
        TxnOffsetCommit: editRequest(({ producerId, producerEpoch }) => begun.add(`${producerId} ${producerEpoch}`)),
        EndTxn: ({ request: { producerId, producerEpoch }, forward }) =>
          begun.has(`${producerId} ${producerEpoch}`) ? forward() : invalidState,
      }
    },
  },
  {
    rule: "late-writes-are-fenced",
    wrong: "writes records with the epoch of the last transaction",
    hooks: () => ignoreErrors("INVALID_PRODUCER_EPOCH"),
  },
  {
    rule: "fenced-requests-begin-nothing",
    wrong: "adds the partition of a write before it checks the epoch",
    hooks: () =>
      afterWrite(
        ({ passing: { request, ask }, batch: { producer }, topic, answer: response }) =>
          response.errorCode === errorCode("INVALID_PRODUCER_EPOCH") &&
          ask("AddPartitionsToTxn", {
            transactionalId: request.transactionalId ?? "",
            producerId: producer.id,
            producerEpoch: producer.epoch + 1,
            topics: [{ name: topic, partitions: [0] }],
          }),
      ),
  },
  {
    rule: "late-ends-are-fenced",
    wrong: "applies an end with the previous epoch to the open transaction",
    hooks: () => ({
      EndTxn: async ({ request, forward }) => {
        const response = await forward()
        if (response.errorCode !== errorCode("PRODUCER_FENCED")) return response
        request.producerEpoch += 1
        return forward()
      },
    }),
  },
]

export const transactionMutants: readonly ServerMutant[] = [...ofFirstProtocol, ...ofKip890]
