// A concurrent client that tests idempotence by sending the same batches more than once.

import { setTimeout as sleep } from "node:timers/promises"
import * as fc from "fast-check"
import type { CallOptions } from "../../../../wire/kafka/connection.ts"
import type { ProducerSequence } from "../../../../wire/kafka/records.ts"
import type { TopicPartitionName } from "../../../../wire/recorder/kafka/calls/call.ts"
import { produce } from "../../../../wire/recorder/kafka/calls/logs.ts"
import { initProducer } from "../../../../wire/recorder/kafka/calls/transactions.ts"
import type { KafkaRouter } from "../../../../wire/recorder/kafka/router.ts"
import { pick, weighted } from "../../../concurrent/random.ts"
import { batchSize, type KafkaClientWork, repeat } from "./work.ts"

/** How often a batch is sent before the producer gives up. The backoff, in milliseconds, grows with each try. */
const maxTries = 5
const backoffStep = 100
/** Resends choose among this many recent batches, so that some are older than the five that a partition remembers. */
const resendWindow = 20

const steps = fc.record({
  f: weighted([10, "write"], [3, "lose the answer"], [6, "send an old batch"], [1, "raise the epoch"]),
  /** Picks a partition, or an old batch. */
  drawn: fc.nat(),
  count: batchSize,
})

interface Batch {
  readonly partition: TopicPartitionName
  readonly values: readonly string[]
  readonly producer: ProducerSequence
}

/** An idempotent producer. It raises its epoch by itself, as Kafka's own producer does. */
class IdempotentProducer {
  readonly #router: KafkaRouter
  readonly #id: bigint
  readonly #sequences = new Map<TopicPartitionName, number>()
  readonly #acknowledged: Batch[] = []
  #epoch = 0

  constructor(router: KafkaRouter, id: bigint) {
    this.#router = router
    this.#id = id
  }

  raiseEpoch(): void {
    this.#epoch += 1
    this.#sequences.clear()
  }

  /**
   * Sends a new batch until it is acknowledged. After `maxTries` it returns false and raises the epoch, because the
   * next batch would otherwise leave a gap in the sequence. With a timeout of 0 in `firstTry`, the first response is
   * lost.
   */
  async write(partition: TopicPartitionName, count: number, firstTry: CallOptions): Promise<boolean> {
    const sequence = this.#sequences.get(partition) ?? 0
    const values = this.#router.client.newValues(count)
    const batch = { partition, values, producer: { id: this.#id, epoch: this.#epoch, sequence } }
    for (let tries = 0; tries < maxTries; tries += 1) {
      await sleep(tries * backoffStep)
      if (!(await this.#send(batch, tries === 0 ? firstTry : {}))) continue
      this.#sequences.set(partition, sequence + count)
      this.#acknowledged.push(batch)
      return true
    }
    this.raiseEpoch()
    return false
  }

  /** A partition remembers five batches of the present epoch. It refuses older ones. */
  async sendAgain(generated: number): Promise<void> {
    if (this.#acknowledged.length > 0) await this.#send(pick(this.#acknowledged.slice(-resendWindow), generated), {})
  }

  async #send({ partition, values, producer }: Batch, options: CallOptions): Promise<boolean> {
    const call = { ...produce(partition, values, { producer }), ...options }
    return (await this.#router.atLeader(partition, (leader) => this.#router.client.record(leader, call))).type === "ok"
  }
}

/**
 * A client that sends batches again: after an error, after it has cut the connection, and long after their responses.
 */
export function resendBatches(router: KafkaRouter, work: KafkaClientWork): Promise<void> {
  let producer: IdempotentProducer | undefined
  return repeat(work, steps, async ({ f, drawn: generated, count }) => {
    if (producer === undefined) {
      const given = await router.client.record(router.anyBroker(), initProducer())
      if (given.type !== "ok") return false
      producer = new IdempotentProducer(router, BigInt(given.producer.id))
    }
    if (f === "raise the epoch") producer.raiseEpoch()
    else if (f === "send an old batch") await producer.sendAgain(generated)
    else return producer.write(pick(work.partitions, generated), count, f === "write" ? {} : { timeout: 0 })
    return true
  })
}
