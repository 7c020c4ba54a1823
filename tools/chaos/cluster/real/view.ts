import { startupPolling } from "../../../real-servers/waiting.ts"
import type { RunningTimeout } from "../../../serve/index.ts"
import type { ChaosRunContext } from "../../core/run-context.ts"
import type { ObservedRequest } from "../interface.ts"
import { CleanerControl } from "./cleaner.ts"
import type { DirectClient } from "./client.ts"
import { BrokerTrouble } from "./client.ts"
import { GroupMirror } from "./groups.ts"
import { LogMirror } from "./logs.ts"
import type { RealMetadata } from "./metadata.ts"
import type { StartedBrokers } from "./start.ts"
import { TransactionMirror } from "./transactions.ts"

/** The pause between two reads of the whole cluster. */
const pollMs = 250
/** A response waits at most this long until its effect has been read, so that a fault at a record comes before the next request. */
const readBackMs = 200
/** If the last complete read began longer ago, the brokers are slow, and the time does not count against the application. */
const freshSeconds = 1.5

/** What a run knows of a real cluster. It is read again and again, because the judge and the triggers cannot wait. */
export class RealClusterView {
  readonly logs: LogMirror
  readonly groups: GroupMirror
  readonly transactions: TransactionMirror
  readonly cleaner: CleanerControl
  readonly #client: DirectClient
  readonly #metadata: RealMetadata
  readonly #context: ChaosRunContext
  #readAt = 0

  constructor(context: ChaosRunContext, { client, metadata }: StartedBrokers, willCompact: boolean) {
    this.#context = context
    this.#client = client
    this.#metadata = metadata
    this.logs = new LogMirror(client, metadata)
    this.groups = new GroupMirror(client, metadata)
    this.transactions = new TransactionMirror(client, metadata)
    this.cleaner = new CleanerControl(client, metadata, willCompact)
  }

  timeouts(): RunningTimeout[] {
    return [...this.groups.timeouts(), ...this.transactions.timeouts()]
  }

  /** Returns whether everything could be read. */
  async refresh(): Promise<boolean> {
    const isKnown = await this.#metadata.refresh()
    const reads = await Promise.all([this.logs.refresh(), this.groups.refresh(), this.transactions.refresh()])
    return isKnown && reads.every(Boolean)
  }

  /** Reads what a request has changed, or is about to delete. */
  async readAround({ api, body, broker, response }: ObservedRequest): Promise<unknown> {
    if (api === "DeleteRecords") return this.logs.refresh()
    if (response === undefined) return undefined
    const briefly = (read: Promise<unknown>) => this.#context.clock.within(readBackMs, read, undefined)
    if (api.endsWith("AlterConfigs")) this.#metadata.forgetSettings()
    if (api === "OffsetCommit") return briefly(this.groups.readOffsets(`${body.groupId}`))
    if (api === "EndTxn") return briefly(this.logs.refresh())
    return api === "Produce" && !body.transactionalId && briefly(this.logs.refresh(({ leader }) => leader === broker))
  }

  /** Reads until the run ends. */
  async poll(): Promise<void> {
    const { journal, clock } = this.#context
    while (!this.#client.isStopped) {
      const startedAt = journal.now
      if (await this.refresh()) this.#readAt = startedAt
      await this.cleaner.holdNewTopics()
      await clock.sleep(pollMs)
    }
  }

  /** Records the time in which the brokers are slow or out of sync, although no fault is at work on them. */
  async watchHealth(isDisturbed: () => boolean): Promise<void> {
    const { journal, clock } = this.#context
    const metadata = this.#metadata
    const { plan, processes } = this.#client.servers
    let healthyAt = journal.now
    let noted: number | undefined
    while (!this.#client.isStopped) {
      const exited = plan.brokers.find((one) => !metadata.down.has(one) && processes.hasEnded(`${one}`))
      if (exited) throw new BrokerTrouble(`broker ${exited} has exited: ${processes.lastLines(`${exited}`)}`)
      const isFresh = journal.now - this.#readAt < freshSeconds
      if (isDisturbed() || (isFresh && metadata.isSettled)) healthyAt = journal.now
      else journal.add("lag", { seconds: pollMs / 1000 })
      if (journal.now - healthyAt > startupPolling.seconds)
        throw new BrokerTrouble(`the brokers were slow or out of sync for ${startupPolling.seconds} s`)
      const behind = metadata.up.find((one) =>
        metadata.partitions.some(({ replicas, isr }) => replicas.includes(one) && !isr.includes(one)),
      )
      if (behind && behind !== noted && !isDisturbed())
        journal.add("note", {
          instance: `broker ${behind}`,
          message: `broker ${behind} drops out of an ISR, which was not planned`,
          isFailure: true,
        })
      noted = behind
      await clock.sleep(pollMs)
    }
  }
}
