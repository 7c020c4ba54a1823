/** The data of a topic's node under /config/topics. */
export interface TopicSettings {
  readonly minInsyncReplicas: number
  readonly uncleanElection?: true
}

/** Whether such a node exists and sets unclean.leader.election.enable. */
export const allowsUncleanElection = (node: { readonly data?: unknown } | undefined): boolean =>
  (node?.data as TopicSettings | undefined)?.uncleanElection === true
