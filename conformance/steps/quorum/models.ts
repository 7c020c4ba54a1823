/** The quorums whose random runs are compared, and how often those runs take each action. */

import type { Quorum } from "../../../test/drivers/kraft-quorum.ts"
import type { Weights } from "../weighted-runs.ts"

/** The weights limit most faults. Those that can end a quorum for good have a small budget. */
const lostDisk = { controllerDiskLosses: 1 }
const dynamic = { ...lostDisk, lateAnswers: 99 }
const byNumber = { grain: "voters", voterIdentity: "number" }

export const quorums: Readonly<Record<"static" | "dynamic", readonly Quorum[]>> = {
  static: [
    { kraft: { grain: "raft", controllers: 3 }, start: "cold" },
    { kraft: { grain: "raft", controllers: 5 }, start: "settled" },
    { kraft: { grain: "raft", controllers: 4 }, start: "cold" },
    { kraft: { ...byNumber, controllers: 3, spareControllers: 0 }, start: "settled", budgets: lostDisk },
    { kraft: { ...byNumber, controllers: 3, spareControllers: 1 }, start: "settled", budgets: { memberChanges: 4 } },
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
