/** The quorums whose random runs are compared, and how often those runs take each action. */

import type { Step } from "../../../src/engine/index.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import type { Quorum } from "../../../test/helpers/clusters/kraft-quorum.ts"
import type { Aim, Weights } from "../weighted-runs.ts"

/** The weights limit most faults. Those that can end a quorum for good have a small budget. */
const lostDisk = { controllerDiskLosses: 1 }
const dynamic = { ...lostDisk, lateAnswers: 99 }
const byNumber = { grain: "voters", voterIdentity: "number" }

/** Two candidates stand in one epoch. The loser then asks controllers that know the winner, but have not voted. */
const splitVotes: Aim<KraftCluster> = ({ quorum }) => {
  const running = Object.entries(quorum).flatMap(([id, voter]) => (voter.isUp ? [{ ...voter, id: Number(id) }] : []))
  const epoch = Math.max(...running.map((voter) => voter.epoch))
  const [candidates = [], leaders = []] = ["candidate", "leader"].map((role) =>
    running.filter((voter) => voter.role === role && voter.epoch === epoch),
  )
  const timeOut = (voter: number): Step => ({ action: "TimeOutEarly", choice: { voter } })
  const send = (action: string, senders: typeof running, to: number): readonly Step[] =>
    senders.map(({ id }) => ({ action, choice: { from: id, to } }))
  if (candidates.length === 0) return []
  if (candidates.length + leaders.length === 1) {
    const behind = running.filter((voter) => voter.epoch < epoch)
    return behind.flatMap(({ id, role }) =>
      role === "prospective"
        ? behind.map((other) => ({ action: "RequestVote", choice: { from: id, to: other.id } }))
        : timeOut(id),
    )
  }
  return running
    .filter((voter) => leaders.length > 0 && (voter.epoch < epoch || voter.votedFor === null))
    .flatMap(({ id, role, leader, epoch: known }) => {
      if (leader === null || known < epoch) return send("AnnounceLeader", leaders, id)
      return role === "follower" ? timeOut(id) : send("RequestVote", candidates, id)
    })
}

type AimedQuorum = Quorum & { readonly aim?: Aim<KraftCluster> }

export const quorums: Readonly<Record<"static" | "dynamic", readonly AimedQuorum[]>> = {
  static: [
    { kraft: { grain: "raft", controllers: 3 }, start: "cold" },
    { kraft: { grain: "raft", controllers: 5 }, start: "settled" },
    { kraft: { grain: "raft", controllers: 4 }, start: "cold" },
    { kraft: { ...byNumber, controllers: 3, spareControllers: 0 }, start: "settled", budgets: lostDisk },
    { kraft: { ...byNumber, controllers: 3, spareControllers: 1 }, start: "settled", budgets: { memberChanges: 4 } },
    {
      kraft: { ...byNumber, controllers: 2, spareControllers: 1 },
      start: "settled",
      budgets: { ...lostDisk, memberChanges: 4 },
    },
    {
      kraft: { ...byNumber, controllers: 3, spareControllers: 0 },
      start: "cold",
      budgets: { controllerDiskLosses: 3 },
    },
    { kraft: { grain: "raft", controllers: 5 }, start: "cold", aim: splitVotes },
  ],
  dynamic: [
    { kraft: { grain: "voters", controllers: 3, spareControllers: 1 }, start: "cold", budgets: dynamic },
    { kraft: { grain: "voters", controllers: 3, spareControllers: 2 }, start: "settled", budgets: dynamic },
    { kraft: { grain: "voters", controllers: 2, spareControllers: 1 }, start: "cold", budgets: dynamic },
    { kraft: { grain: "voters", controllers: 1, spareControllers: 2 }, start: "cold", budgets: dynamic },
    { kraft: { grain: "voters", controllers: 4, spareControllers: 0 }, start: "settled", budgets: dynamic },
  ],
}

export const weights: Weights = {
  RequestVote: 60,
  FetchMetadataLog: 60,
  AnnounceLeader: 30,
  StandForElection: 24,
  AddVoter: 24,
  RestartController: 16,
  RestartControllerWithoutTail: 16,
  AppendBatch: 12,
  TimeOutEarly: 10,
  RemoveVoter: 8,
  AbandonPreVote: 8,
  AnnounceResignation: 8,
  ResignWithoutMajority: 8,
  LeaveEpoch: 8,
  CommitAlone: 8,
  CrashController: 4,
  RemovalTimesOut: 4,
  HealLink: 4,
  CutLink: 2,
  StopLeading: 2,
  AcknowledgeLeaderLate: 1,
  FailToApplyRecord: 1,
  RestartControllerWithoutDisk: 1,
  RestartControllerWithMembers: 1,
}
