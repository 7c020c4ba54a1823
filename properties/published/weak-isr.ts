import { alwaysForEach } from "../../src/engine/index.ts"
import { type PublishedState, replicaIn } from "../../src/model/published/kafka/index.ts"
import { committedRecord } from "./situations.ts"
import { findUnreplicatedRecord, replicasOf } from "./unreplicated.ts"

/** This is weak, because the next leader is elected from the stored ISR. A replaced leader does not know that ISR. */
export const weakIsr = alwaysForEach<PublishedState, number>({
  name: "WeakIsr",
  exercisedBy: committedRecord,
  says: "If a replica believes that it is the leader, all members of its local ISR have its records below the high watermark",
  cites: ["published.weak-isr"],
  each: replicasOf,
  broken: (state, leader) => findUnreplicatedRecord(state, leader, () => replicaIn(state, leader).isr),
})
