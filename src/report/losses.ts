// The weak settings under which Kafka harms an acknowledged record by design. Each name is a key of `allowedLosses`.

import type { Cause } from "./report.ts"

export const weakSettings = {
  weakAcks: {
    says: "with acks=1, the leader acknowledges a record before any follower has it",
    fix: "acks=all",
  },
  singleReplica: {
    says: "with one replica, one disk has the only copy of a record",
    fix: "replication factor 3 and min.insync.replicas=2",
  },
  minIsrOne: {
    says: "with min.insync.replicas=1, the leader alone can acknowledge a record",
    fix: "min.insync.replicas=2 and replication factor 3",
  },
  automaticUncleanElections: {
    says: "with unclean.leader.election.enable=true, a replica that lacks a record can become the leader",
    fix: "unclean.leader.election.enable=false",
  },
  ephemeralStorage: {
    says: "with ephemeral storage, each restart empties a server's disk",
    fix: "persistent storage",
  },
  retriesWithoutIdempotence: {
    says: "a producer that retries without idempotence can store a record twice, or out of order",
    fix: "enable.idempotence=true",
  },
} as const

export type LossName = keyof typeof weakSettings

/** The settings under which a record was acknowledged. Leave out what is not known. */
export interface Durability {
  readonly acks?: string | number | undefined
  readonly replicationFactor?: number | undefined
  readonly minInsyncReplicas?: number | undefined
}

/** The weak setting that allows the loss of a record through a crash or a lost disk, if there is one. */
export function findWeakSetting({
  acks = "all",
  replicationFactor,
  minInsyncReplicas,
}: Durability): Extract<Cause, { kind: "weak-setting" }> | undefined {
  if (replicationFactor === 1) return { kind: "weak-setting", loss: "singleReplica" }
  // Kafka accepts -1 as another name for `all`.
  if (acks !== "all" && Number(acks) >= 0) return { kind: "weak-setting", loss: "weakAcks" }
  return minInsyncReplicas === 1 ? { kind: "weak-setting", loss: "minIsrOne" } : undefined
}
