import { setTimeout as sleep } from "node:timers/promises"
import type { RealKafkaCluster } from "../../real-servers/kafka-cluster.ts"
import { resourceTypes } from "../../wire/kafka/field-codes.ts"
import { ask, responseTimeoutMs } from "./ask.ts"
import { fetchWaitMs } from "./settings.ts"
import type { ClusterSnapshot } from "./snapshot.ts"

/** Short, because every round waits for the barrier. */
const pollMs = 60

/** The barrier changes this dynamic setting of all brokers. It has no effect while its value is large. */
const name = "max.connections"
const allBrokers = { resourceType: resourceTypes.broker, resourceName: "" }

/**
 * Waits until the servers have done all work that was queued. It changes a harmless dynamic setting, and waits until
 * each broker reports the new value. Brokers apply metadata changes in order, so they have then also applied every
 * earlier change, even one that no response would show.
 */
export class MetadataBarrier {
  readonly #kafka: RealKafkaCluster
  #count = 1_000_000

  constructor(kafka: RealKafkaCluster) {
    this.#kafka = kafka
  }

  /** Returns false if a server did not respond, or did not report the new value in time. */
  async pass({ brokerMetadata, controller }: ClusterSnapshot): Promise<boolean> {
    const brokers = [...brokerMetadata.keys()]
    const admin = controller ?? brokers[0]
    // A dead controller keeps its role until its session ends, and nothing is decided meanwhile.
    if (admin === undefined || !brokerMetadata.has(admin)) return true
    this.#count += 1
    const value = `${this.#count}`
    const resources = [{ ...allBrokers, configs: [{ name, value }] }]
    const response = await ask(this.#kafka, admin, "IncrementalAlterConfigs", { resources })
    if (response?.responses[0]?.errorCode !== 0) return false
    if ((await Promise.all(brokers.map((broker) => this.#shows(broker, value)))).includes(false)) return false
    // This request waits in the controller's queue, behind the work that those changes gave it.
    return (await ask(this.#kafka, admin, "ListPartitionReassignments", { topics: null }))?.errorCode === 0
  }

  /**
   * Like `pass`, but it also waits for the open fetches to end, so that leaders know their followers' offsets. The
   * second pass then covers the metadata changes that these fetches have caused, such as a larger ISR.
   */
  async drain(snapshot: ClusterSnapshot): Promise<boolean> {
    if (!(await this.pass(snapshot))) return false
    await sleep(2 * fetchWaitMs)
    return this.pass(snapshot)
  }

  async #shows(broker: number, value: string): Promise<boolean> {
    const resources = [{ ...allBrokers, configurationKeys: [name] }]
    const end = performance.now() + responseTimeoutMs
    while (performance.now() < end) {
      const response = await ask(this.#kafka, broker, "DescribeConfigs", { resources })
      if (response === undefined) return false
      if (response.results[0]?.configs[0]?.value === value) return true
      await sleep(pollMs)
    }
    return false
  }
}
