/** The values of Kafka's `ConfigResource.Type` that Quorate's clients send in requests about settings. */
export const resourceTypes = { topic: 2, broker: 4 } as const

/** The `keyType` of FindCoordinator: what a coordinator is looked up by. */
export const keyTypes = { group: 0, transaction: 1 } as const

/** The `isolationLevel` of Fetch and ListOffsets. */
export const isolationLevels = { read_uncommitted: 0, read_committed: 1 } as const
