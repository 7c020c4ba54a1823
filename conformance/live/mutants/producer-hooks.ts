import { type ErrorName, errorCode } from "../../../src/wire/kafka/errors.ts"
import type { WireBatch } from "../../../src/wire/kafka/records/batch.ts"
import { readBatches } from "../../../src/wire/kafka/records.ts"
import { acknowledged, editAnswer, editBatches, type Hook, type Hooks, type Passing, written } from "../wrong-server.ts"

/** A write of an idempotent or a transactional producer, and the broker's response to it. */
export interface NumberedWrite {
  readonly passing: Passing<"Produce">
  readonly batch: WireBatch
  readonly topic: string
  /** The topic, the partition and the producer id. */
  readonly key: string
  readonly answer: { errorCode: number; baseOffset: number }
}

/** Lets the broker respond to each such write, and then changes the response. */
export function afterWrite(edit: (write: NumberedWrite) => unknown): Hooks {
  return {
    Produce: editAnswer((whole, passing) => {
      const [part] = written(passing.request)
      const [batch] = readBatches(part?.records ?? null)
      const [answer] = acknowledged(whole)
      if (batch === undefined || batch.producer.id < 0n || answer === undefined) return
      const topic = passing.request.topicData[0]?.name ?? ""
      return edit({ passing, batch, topic, key: `${topic} ${part?.index} ${batch.producer.id}`, answer })
    }),
  }
}

export function refuse({ answer }: NumberedWrite, error: ErrorName): void {
  Object.assign(answer, { errorCode: errorCode(error), baseOffset: -1 })
}

/** Appends the records once more, past all checks of their producer. */
export async function writeAnyway({ passing, answer }: NumberedWrite): Promise<void> {
  const producer = { id: -1n, epoch: -1, sequence: -1 }
  editBatches(written(passing.request), (batch) => ({ ...batch, producer, kind: "plain" }))
  passing.request.transactionalId = null
  Object.assign(answer, acknowledged(await passing.forward())[0])
}

/** A server that writes the batches which Kafka rejects with one of these errors. */
export const overlooking = (...errors: readonly ErrorName[]): Hooks =>
  afterWrite((write) => errors.map(errorCode).includes(write.answer.errorCode) && writeAnyway(write))

/** Gives one error in place of another, to writes. */
export const misnaming = (right: ErrorName, wrong: ErrorName): Hooks =>
  afterWrite((write) => write.answer.errorCode === errorCode(right) && refuse(write, wrong))

/** The same for the end of a transaction. */
export const endingWith = (right: ErrorName, wrong: ErrorName): Hook<"EndTxn"> =>
  editAnswer((answer) => {
    if (answer.errorCode === errorCode(right)) answer.errorCode = errorCode(wrong)
  })
