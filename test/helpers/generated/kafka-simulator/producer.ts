import { type Cluster, produce } from "./cluster.ts"
import { type Effect, isOk, type Operation, ok, type SimulatedRequest } from "./recorder.ts"
import { type Coordinator, end, initialise, type Transaction } from "./transactions.ts"
import type { Task } from "./world.ts"

/** A transactional id, which several processes may claim. */
export interface TransactionalId {
  readonly name: string
  readonly coordinator: Coordinator
}

/** An idempotent producer, with or without transactions. */
export class Producer {
  private readonly cluster: Cluster
  private readonly process: string
  private readonly id: number
  private readonly sequences = new Map<string, number>()
  private epoch = 0
  private records = 0
  private instance: object | undefined
  private transaction: Transaction | undefined

  constructor(cluster: Cluster, process: string, id: number) {
    this.cluster = cluster
    this.process = process
    this.id = id
  }

  /** Sends a batch of new records, again if necessary. */
  produce(partition: string, count: number, input?: SimulatedRequest["input"]): Task<boolean> {
    const sequence = this.sequences.get(partition) ?? 0
    this.sequences.set(partition, sequence + count)
    const values = Array.from({ length: count }, () => `${this.process}.${this.records++}`)
    const producer = { id: this.id, epoch: this.epoch }
    const request: SimulatedRequest = {
      f: "produce",
      partition,
      acks: "all",
      values,
      producer,
      sequence,
      ...(input && { input }),
    }
    return this.persist(request, (transaction) => produce(this.cluster, request, transaction))
  }

  raiseEpoch(): void {
    this.epoch++
    this.sequences.clear()
  }

  /** First makes a new instance, if the last transaction did not end properly. */
  *begin({ name, coordinator }: TransactionalId): Task {
    const { world, recorder } = this.cluster
    while (this.instance === undefined) {
      const instance = {}
      const effect: Effect = () => initialise(world, coordinator, instance)
      const request = { f: "init-producer", transactionalId: name }
      if (isOk(yield* recorder.send(this.process, request, effect))) this.instance = instance
    }
    this.raiseEpoch()
    this.transaction = { coordinator, instance: this.instance, logs: new Set() }
    recorder.lines.push({ process: this.process, type: "ok", f: "begin" })
  }

  /** Whether the transaction is known to be committed. A commit that failed may be followed by an abort. */
  *finish(commits: boolean): Task<boolean> {
    const { world, recorder } = this.cluster
    if (commits && !recorder.operations.some((one) => one.transaction === this.transaction)) {
      // Clients do not send the end of an empty transaction, so that it succeeds even if they are fenced.
      recorder.answer(recorder.invoke(this.process, { f: "commit" }), ok)
      return true
    }
    const ending = (f: string, outcome: "committed" | "aborted"): Task<boolean> =>
      this.persist({ f }, (transaction) => transaction && end(world, transaction, outcome))
    if (commits && (yield* ending("commit", "committed"))) return true
    if (world.chance(25) || !(yield* ending("abort", "aborted"))) this.instance = undefined
    return false
  }

  /** Sends a request in the open transaction, if there is one, up to three times. */
  *persist(request: SimulatedRequest, effect: (transaction?: Transaction) => ReturnType<Effect>): Task<boolean> {
    const { transaction, cluster } = this
    const send = (): Task<Operation> =>
      cluster.recorder.send(this.process, request, () => effect(transaction), transaction)
    for (let attempt = 1; !isOk(yield* send()); attempt++) if (attempt === 3 || cluster.world.chance(25)) return false
    return true
  }
}
