import { setTimeout as sleep } from "node:timers/promises"
import type { RealKafkaCluster } from "../../../real-servers/kafka-cluster.ts"
import { ask, resourceTypes, responseTimeoutMs } from "./ask.ts"
import { fetchWaitMs } from "./settings.ts"
import type { ClusterSnapshot } from "./snapshot.ts"

/** Short, because every round waits for the barrier. */
const pollMs = 60

/** A setting of all brokers that has no effect while it is large. */
const name = "max.connections"
const allBrokers = { resourceType: resourceTypes.broker, resourceName: "" }

/**
 * Shows that the servers have done all work that was queued. Brokers apply changes in order. So a broker that shows a new
 * value of a setting has applied each earlier change, also one that no response shows.
 */
export class MetadataBarrier {
  readonly #kafka: RealKafkaCluster
  #count = 1_000_000

  constructor(kafka: RealKafkaCluster) {
    this.#kafka = kafka
  }

  /** False if a server did not get that far. */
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

  /** The same, and the fetches that were open have ended too. So leaders know how far their followers have copied. */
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
