// What exercises the properties of the controller quorum.

import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { byAction, inState, inStep } from "../../define-situation.ts"
import { secondQuorumElection } from "../../situations.ts"

export const roleChange = inStep<KraftCluster>(
  "a controller that changes its role, its epoch or its vote",
  ({ quorum: before }, { quorum: after }) =>
    Object.entries(after).some(([id, is]) =>
      (["isUp", "role", "epoch", "leader", "votedFor"] as const).some((key) => is[key] !== before[Number(id)]?.[key]),
    ),
)

export const restartOrElection = inStep<KraftCluster>(
  "a controller restart or a second election",
  (before, after, step) =>
    step.action.startsWith("RestartController") || secondQuorumElection.reached(before, after, step),
)

export const quorumCommit = inStep<KraftCluster>(
  "a commit by the quorum",
  (before, after) => after.controller.voter != null && after.metadataLog.committed !== before.metadataLog.committed,
)

export const quorumLeader = inStep<KraftCluster>("a quorum leader", ({ quorum }) =>
  Object.values(quorum).some(({ role }) => role === "leader"),
)

export const announcedResignation = inState<KraftCluster>(
  "a quorum leader that announces its resignation",
  ({ quorum }) => Object.values(quorum).some(({ told }) => told.length > 0),
)

export const staleVoteRequest = inStep<KraftCluster>("a vote request from an earlier epoch", ({ quorum }, _, step) => {
  if (step.action !== "RequestVote") return false
  const { from, to } = step.choice as { readonly from: number; readonly to: number }
  return (quorum[from]?.epoch ?? 0) < (quorum[to]?.epoch ?? 0)
})

export const voterChange = byAction("a change of the voters", ["AddVoter", "RemoveVoter"])

export const voterRemoval = byAction("the removal of a voter", ["RemoveVoter"])

export const controllerCrash = byAction("a controller crash", ["CrashController"])

export const damagedMetadata = byAction("a controller that loses its snapshot or fails to apply a record", [
  "DeleteSnapshot",
  "FailToApplyRecord",
])
