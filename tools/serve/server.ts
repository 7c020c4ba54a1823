import { randomUUID } from "node:crypto"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import type { TransactionalId } from "../../src/model/transactions/entries.ts"
import { consumerCodec } from "./consumer-codec.ts"
import { ServedDriver } from "./driver/served-driver.ts"
import { ServerHost } from "./host.ts"
import type { ServedRules } from "./model/cluster.ts"
import type { BrokerSetting, ServedSettings } from "./settings.ts"
import { BatchStore } from "./store.ts"

export interface ServerPlan {
  readonly rules: ServedRules
  /** The release, unless it is the newest. */
  readonly version?: string
  readonly brokers: number
  readonly controllers: number
  readonly combinedNodes: number
  readonly settings: ServedSettings
  readonly memory: number
  readonly log: (line: string) => void
}

/**
 * A running Kafka cluster. `driver` has the model, which makes the decisions of Kafka's protocols. The other fields
 * have what the model lacks: the bytes of the records, the start times of timeouts, and the fetches that wait. Handlers
 * change the model only through `driver`.
 */
export class ClusterServer extends ServerHost {
  readonly plan: ServerPlan
  readonly driver: ServedDriver
  readonly store: BatchStore
  /** The id of the cluster. Those of its topics begin with the same digits. */
  readonly uuid: string = randomUUID()
  readonly transactionTimeouts = new Map<TransactionalId, number>()
  readonly transactionStarts = new Map<TransactionalId, number>()
  /** When each timer that runs was first seen. Deleting an entry restarts its timer. */
  readonly timerStarts = new Map<string, number>()
  /** The fetches that wait: for each, the function that wakes it, and the partitions whose changes it waits for. */
  readonly longPolls = new Map<() => void, ReadonlySet<PartitionName>>()
  /** Lets each fetch wait only a moment, so that consumers can close quickly. */
  endsLongPolls = false

  constructor(plan: ServerPlan) {
    super("broker", plan.log)
    this.plan = plan
    this.store = new BatchStore(plan.memory, () => this.driver.liveBatches())
    this.driver = new ServedDriver(plan.rules, plan, {
      codec: consumerCodec,
      fencesAtOnce: this.number("broker.session.timeout.ms") === 0,
      numberOf: (marker) => this.store.addMarker(marker),
      retrying: () =>
        this.warn("The cluster does not come to rest: under these rules, a broker retries a request forever."),
      changed: (partition) => {
        for (const [wake, partitions] of this.longPolls) if (partition === null || partitions.has(partition)) wake()
      },
    })
  }

  get clusterId(): string {
    return Buffer.from(this.uuid.replaceAll("-", ""), "hex").toString("base64url")
  }

  number(setting: BrokerSetting): number {
    return this.plan.settings.number(setting)
  }
}

/**
 * The model keeps transactional ids as the keys of an object. The prefix keeps an id such as `constructor` from finding
 * an inherited member.
 */
export const modelId = (transactionalId: string): TransactionalId => `#${transactionalId}`
