import { type ErrorName, errorCode } from "../../../tools/wire/kafka/errors.ts"
import type { WireBatch } from "../../../tools/wire/kafka/records/batch.ts"
import { readBatches } from "../../../tools/wire/kafka/records.ts"
import {
  acknowledgedPartitions,
  editBatches,
  editResponse,
  type FilterHook,
  type FilterHooks,
  type InterceptedRequest,
  writtenPartitions,
} from "../server-mutant.ts"

/** A write of an idempotent or a transactional producer, and the broker's response to it. */
export interface InterceptedWrite {
  readonly passing: InterceptedRequest<"Produce">
  readonly batch: WireBatch
  readonly topic: string
  /** The topic, the partition and the producer id. */
  readonly key: string
  readonly answer: { errorCode: number; baseOffset: number }
}

/** Lets the broker respond to each such write, and then changes the response. */
export function afterWrite(edit: (write: InterceptedWrite) => unknown): FilterHooks {
  return {
    Produce: editResponse((whole, passing) => {
      const [part] = writtenPartitions(passing.request)
      const [batch] = readBatches(part?.records ?? null)
      const [response] = acknowledgedPartitions(whole)
      if (batch === undefined || batch.producer.id < 0n || response === undefined) return
      const topic = passing.request.topicData[0]?.name ?? ""
      return edit({ passing, batch, topic, key: `${topic} ${part?.index} ${batch.producer.id}`, answer: response })
    }),
  }
}

export function refuse({ answer: response }: InterceptedWrite, error: ErrorName): void {
  Object.assign(response, { errorCode: errorCode(error), baseOffset: -1 })
}

/** Appends the records once more, past all checks of their producer. */
export async function writeAnyway({ passing, answer: response }: InterceptedWrite): Promise<void> {
  const producer = { id: -1n, epoch: -1, sequence: -1 }
  editBatches(writtenPartitions(passing.request), (batch) => ({ ...batch, producer, kind: "plain" }))
  passing.request.transactionalId = null
  Object.assign(response, acknowledgedPartitions(await passing.forward())[0])
}

/** A server that writes the batches which Kafka rejects with one of these errors. */
export const ignoreErrors = (...errors: readonly ErrorName[]): FilterHooks =>
  afterWrite((write) => errors.map(errorCode).includes(write.answer.errorCode) && writeAnyway(write))

/** Gives one error in place of another, to writes. */
export const swapProduceError = (right: ErrorName, wrong: ErrorName): FilterHooks =>
  afterWrite((write) => write.answer.errorCode === errorCode(right) && refuse(write, wrong))

/** The same for the end of a transaction. */
export const swapEndTxnError = (right: ErrorName, wrong: ErrorName): FilterHook<"EndTxn"> =>
  editResponse((response) => {
    if (response.errorCode === errorCode(right)) response.errorCode = errorCode(wrong)
  })
