/** The data of a topic's node under /config/topics. */
export interface StoredSettings {
  readonly minInsyncReplicas: number
  /** Absent if the topic has the default of the brokers. */
  readonly uncleanElection?: boolean
}

/** unclean.leader.election.enable in such a node, or the default if the node does not set it. */
export const allowsUncleanElection = (node: { readonly data?: unknown } | undefined, byDefault = false): boolean =>
  (node?.data as StoredSettings | undefined)?.uncleanElection ?? byDefault
