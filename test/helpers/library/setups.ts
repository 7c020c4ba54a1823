// Setups that several tests of the library share.

export const recommended = { model: "kraft", extends: "recommended" } as const

/** The smallest cluster in which a leader can acknowledge a record alone. Most bugs show soonest in it. */
export const twoReplicas = { brokers: 2, "default.replication.factor": 2, "min.insync.replicas": 1 } as const

/** What that cluster loses by design. */
export const minIsrOne = { minIsrOne: ["affected"] } as const
