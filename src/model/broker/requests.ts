import type { BrokerId } from "./ids.ts"

/** The settings of a topic that the model knows. */
export interface AdminTopicSettings {
  readonly minInsyncReplicas: number
  readonly uncleanElection: boolean
}

/** An admin client's request for one topic. `partition` defaults to 0. */
export type AdminRequest =
  | { readonly is: "reassign"; readonly partition?: number; readonly replicas: readonly BrokerId[] }
  | { readonly is: "cancel" | "elect-preferred" | "elect-unclean"; readonly partition?: number }
  | ({ readonly is: "configure" } & Partial<AdminTopicSettings>)
  /** Without `replicas`, Kafka places the new partition. */
  | { readonly is: "add-partition"; readonly replicas?: readonly BrokerId[] }
  /** `assignment` has the replicas of each partition. */
  | ({ readonly is: "create"; readonly assignment: readonly (readonly BrokerId[])[] } & AdminTopicSettings)
  | { readonly is: "delete" }

/** The result of an admin request. */
export interface Answered<State> {
  /** The state right after the controller has decided. Brokers have yet to learn of it. */
  readonly state: State
  /** The name of Kafka's error, or `NONE`. */
  readonly answer: string
  /**
   * With ZooKeeper, the response to some accepted requests waits for their effect. If this is true once the cluster is stable, the client
   * gets `REQUEST_TIMED_OUT` instead.
   */
  readonly timesOut?: (atRest: State) => boolean
}
