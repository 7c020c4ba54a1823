import { always, type Property } from "../../src/engine/property.ts"
import { listHolders } from "../../src/model/groups/codec.ts"
import {
  consumerOf,
  type GroupModelState,
  type GroupSetup,
  latestGroup,
  without,
} from "../../src/model/groups/state.ts"
import { findOverlap, findSharedPartition, forbid, isMember } from "./facts.ts"
import { recordToRead, secondMember, subscriptionChange } from "./situations.ts"

/** Who has which partition. The coordinator's members *hold* partitions, and the consumers *own* them. */
export const ownershipProperties = (setup: GroupSetup): readonly Property<GroupModelState>[] => [
  always({
    name: "one-holder",
    exercisedBy: secondMember(setup),
    says: "The coordinator never assigns a partition to two members at once",
    cites: ["groups.held-partitions", "groups.rival-claims"],
    broken: (state) =>
      findSharedPartition(
        listHolders(latestGroup(setup, state)?.group).map(({ memberId, held }) => [consumerOf(memberId), held]),
      ),
  }),
  forbid("sharedEpoch", {
    name: "one-holder-per-epoch",
    exercisedBy: secondMember(setup),
    says: "A partition moves to another member only with a new generation or member epoch. A static member's replacement counts as the same member",
    cites: ["groups.generation"],
  }),
  always({
    name: "members-do-not-overlap",
    exercisedBy: secondMember(setup),
    says: "No two members own one partition. A timed-out consumer is exempt until it rejoins without partitions, or agrees with the coordinator again",
    cites: ["groups.held-partitions", "groups.callbacks"],
    broken: (state) =>
      findOverlap(state, setup.names) &&
      findOverlap(
        state,
        without(setup.names, state.history.evicted).filter((name) => isMember(setup, state, name)),
      ),
  }),
  forbid("foreignCommit", {
    name: "only-holders-commit",
    exercisedBy: secondMember(setup),
    says: "The coordinator accepts no commit for a partition that another member holds",
    cites: ["groups.commit-check"],
  }),
  forbid("foreignRecord", {
    name: "polls-return-what-is-owned",
    exercisedBy: recordToRead,
    says: "A poll returns records only from partitions that the consumer owns",
    cites: ["groups.poll"],
  }),
  forbid("unsubscribed", {
    name: "assigned-is-subscribed",
    exercisedBy: subscriptionChange,
    says: "With the consumer protocol, no heartbeat leaves a member assigned to a topic that it has unsubscribed from",
    cites: ["groups.unsubscribed-topics"],
  }),
]
