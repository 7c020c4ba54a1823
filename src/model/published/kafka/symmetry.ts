import type { Image, Symmetry } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/state.ts"
import { replicaSet } from "./replica-sets.ts"
import type { LeaderAndIsr, PublishedState } from "./state.ts"

/** Renames the members of a set of replicas. */
export const renameIds = (replicas: readonly BrokerId[], image: Image): BrokerId[] =>
  replicaSet(replicas.map((replica) => image(replica)))

/**
 * Renames the leader and the ISR in a part of the state that has them. The engine can pass one field at a time, so either may be
 * missing.
 */
const renameReplicas = <T extends LeaderAndIsr>(part: T, image: Image): T => ({
  ...part,
  ...("leader" in part && { leader: image(part.leader) }),
  ...("isr" in part && { isr: renameIds(part.isr, image) }),
})

/** All replicas are interchangeable, because no action compares their ids. */
export const replicasAreAlike = (ids: readonly BrokerId[]): Symmetry<PublishedState> => ({
  of: "replicas",
  members: ids,
  renaming: {
    replicas: { entry: (name, image) => String(image(Number(name))), value: renameReplicas },
    requests: { value: renameReplicas },
    quorum: { whole: renameReplicas },
  },
})
