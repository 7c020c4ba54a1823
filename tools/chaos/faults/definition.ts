import type { ObservedRequest } from "../cluster/interface.ts"
import type { KafkaRunContext } from "../context/context.ts"
import type { ProxyExchange } from "../context/proxy.ts"
import type { TopicReader } from "../context/topics.ts"
import type { FaultDefinition } from "../core/injector.ts"
import type { ApplicationInstance } from "../instances/instance.ts"
import type { MemberTracker } from "../instances/members.ts"
import type { KafkaSupervisor } from "../instances/supervisor.ts"
import type { FaultKind, PlannedFault } from "../types.ts"
import type { FaultFamily } from "./names.ts"

/* What a row of Kafka's fault table contains, and what it gets to work with. */

/** What has triggered a fault. It is empty if the trigger was a finished record, or did not come. */
export interface FaultOccasion {
  readonly request?: ObservedRequest | undefined
  readonly exchange?: ProxyExchange | undefined
  /** The sender of the request or the caller of `work`, or else any running instance. */
  readonly instance?: ApplicationInstance | undefined
  /** Whether the application has called `work`. */
  readonly isWork?: boolean
}

/** The run, and the request, instance or broker that the fault is to hit. */
export interface KafkaFaultContext extends KafkaRunContext, FaultOccasion {
  readonly fault: PlannedFault
  readonly supervisor: KafkaSupervisor
  readonly topics: TopicReader
  readonly members: MemberTracker
  readonly broker: number
  /** Resolves when a slow step of this length is over. */
  takeTime(seconds: number): Promise<void>
}

/** All that a check knows about a fault type. */
export interface KafkaFault extends FaultDefinition<KafkaFaultContext> {
  readonly family: FaultFamily
  /** How often random plans choose it within its family. */
  readonly weight: number
  /** What can trigger it: work on a record, a request to Kafka, a request to a dependency, or any of them. */
  readonly trigger: "record" | "request" | "dependency" | "any"
  /** It applies only if the application shows one of these triggers. */
  readonly needs?: { readonly triggers: readonly string[]; readonly otherwise: string }
  /** Whether it shuts an instance down gracefully, which takes SIGTERM. */
  readonly needsSignal?: boolean
  /** Whether a plan may set its length. */
  readonly takesSeconds?: boolean
  /** Overrides its trigger in the fixed plans. By default, they inject a fault at one of the first writes. */
  readonly firstAt?: Partial<Pick<PlannedFault, "at" | "count">>
}

export type KafkaFaultEffect = KafkaFault["prepare"]
export type KafkaFaultGroup = Partial<Record<FaultKind, KafkaFault>>

export const needsGroup = {
  triggers: ["JoinGroup", "ConsumerGroupHeartbeat"],
  otherwise: "the application joins no group",
}

/** How long a delay or a pause lasts by default: long enough for other requests to overtake it. */
export const delaySeconds = 1.5
/** How long a broker is down, or a group is left to rebalance, so that clients notice the change. */
export const downSeconds = 1
