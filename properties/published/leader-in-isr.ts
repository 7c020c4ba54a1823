import { always } from "../../src/engine/index.ts"
import type { PublishedState } from "../../src/model/published/kafka/index.ts"
import { electedLeader } from "./situations.ts"

/** The published invariant is false in the initial state, where there is no leader. */
export const leaderInIsr = always<PublishedState>({
  name: "LeaderInIsr",
  exercisedBy: electedLeader,
  says: "There is a leader, and it is in the ISR. This is false from the start, because a partition starts without a leader",
  cites: ["published.leader-in-isr"],
  broken: ({ quorum: { leader, isr } }) => (leader !== null && isr.includes(leader) ? null : { leader, isr }),
})
