import { type Action, action } from "../../../engine/model.ts"
import { logEnd } from "../../broker/replica/log.ts"
import type { BrokerId } from "../../broker/state.ts"
import type { PublishedConfig } from "./config.ts"
import { applyLeaderAndIsr, isTrueLeader, presumesLeadership, writeIsr } from "./leadership.ts"
import { excluding, including } from "./replica-sets.ts"
import { type LeaderFollowerPair, type PublishedState, type ReplicationChoices, replicaIn } from "./state.ts"

/** How one specification names an action of a leader, and the condition that a follower must meet. */
interface LeaderVariant {
  readonly name: string
  readonly cites: readonly string[]
  condition(state: PublishedState, pair: LeaderFollowerPair): boolean
}

type Leading = { readonly leader: BrokerId }

/**
 * A replica applies a LeaderAndIsr request from a later epoch that makes it the leader. `state.requests` keeps the
 * request of every epoch, so it can arrive late or never. The replica's log and high watermark stay the same.
 */
export const becomeLeader = ({ leaderEpochs }: ReplicationChoices): Action<PublishedState> =>
  action<PublishedState, { leaderEpoch: number }>("BecomeLeader", {
    kind: "protocol",
    cites: ["published.become-leader"],
    choices: leaderEpochs.map((leaderEpoch) => ({ leaderEpoch })),
    guard: (state, { leaderEpoch }) => {
      const leader = state.requests[leaderEpoch]?.leader ?? null
      return leader !== null && replicaIn(state, leader).leaderEpoch < leaderEpoch
    },
    effect(draft, { leaderEpoch }) {
      const request = draft.requests[leaderEpoch]
      if (request?.leader != null) applyLeaderAndIsr(replicaIn(draft, request.leader), leaderEpoch, request)
    },
  })

/** Any replica that believes to be the leader appends a record from a producer. */
export const leaderWrite = (
  { logSize, maxRecords }: PublishedConfig,
  { replicas }: ReplicationChoices,
): Action<PublishedState> =>
  action<PublishedState, Leading>("LeaderWrite", {
    kind: "workload",
    cites: ["published.leader-write"],
    choices: replicas.map((leader) => ({ leader })),
    guard: (state, { leader }) =>
      presumesLeadership(state, leader) &&
      state.nextRecordId < maxRecords &&
      logEnd(replicaIn(state, leader)) < logSize,
    effect(draft, { leader }) {
      const { log, leaderEpoch } = replicaIn(draft, leader)
      log.push({ id: draft.nextRecordId, epoch: leaderEpoch })
      draft.nextRecordId += 1
    },
  })

/**
 * A leader removes a follower from the ISR. There is no clock, so it can do so as soon as `condition` holds. Only the
 * true leader, which is the one that ZooKeeper stores for the current epoch, can change the ISR.
 */
export const leaderShrinkIsr = (
  { pairs }: ReplicationChoices,
  { name, cites, condition }: LeaderVariant,
): Action<PublishedState> =>
  action<PublishedState, LeaderFollowerPair>(name, {
    kind: "fault",
    cites: [...cites, "published.leader-isr-write"],
    choices: pairs,
    guard: (state, pair) =>
      isTrueLeader(state, pair.leader) &&
      replicaIn(state, pair.leader).isr.includes(pair.follower) &&
      condition(state, pair),
    effect: (draft, { leader, follower }) => writeIsr(draft, leader, excluding(replicaIn(draft, leader).isr, follower)),
  })

/** A leader adds a replica to the ISR. */
export const leaderExpandIsr = (
  { pairs }: ReplicationChoices,
  { name, cites, condition }: LeaderVariant,
): Action<PublishedState> =>
  action<PublishedState, LeaderFollowerPair>(name, {
    kind: "protocol",
    cites: [...cites, "published.leader-isr-write"],
    choices: pairs,
    guard: (state, pair) =>
      isTrueLeader(state, pair.leader) &&
      !replicaIn(state, pair.leader).isr.includes(pair.follower) &&
      condition(state, pair),
    effect: (draft, { leader, follower }) => writeIsr(draft, leader, including(replicaIn(draft, leader).isr, follower)),
  })

/**
 * A leader advances its high watermark by one record, once every member of the ISR meets the condition. The fetches
 * that would inform the leader are no steps of their own.
 */
export const leaderIncHighWatermark = (
  { replicas }: ReplicationChoices,
  { name, cites, condition }: LeaderVariant,
): Action<PublishedState> =>
  action<PublishedState, Leading>(name, {
    kind: "protocol",
    cites,
    choices: replicas.map((leader) => ({ leader })),
    guard(state, { leader }) {
      if (!presumesLeadership(state, leader)) return false
      const replica = replicaIn(state, leader)
      return (
        replica.highWatermark < logEnd(replica) &&
        replica.isr.every((follower) => condition(state, { leader, follower }))
      )
    },
    effect(draft, { leader }) {
      replicaIn(draft, leader).highWatermark += 1
    },
  })
