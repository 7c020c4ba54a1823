import { alwaysForEach } from "../../src/engine/index.ts"
import type { PublishedState } from "../../src/model/published/kafka/index.ts"
import { committedRecord } from "./situations.ts"
import { findUnreplicatedRecord, replicasOf } from "./unreplicated.ts"

/** If this holds, no record that a consumer could read is lost, whichever member of the stored ISR is elected. */
export const strongIsr = alwaysForEach<PublishedState, number>({
  name: "StrongIsr",
  exercisedBy: committedRecord,
  says: "If a replica believes that it is the leader, all members of the stored ISR have its records below the high watermark",
  cites: ["published.strong-isr"],
  each: replicasOf,
  broken: (state, leader) => findUnreplicatedRecord(state, leader, ({ quorum }) => quorum.isr),
})
