import { choice } from "../../choice.ts"

/** The rules of consumers and of their connections. */
export const consumerBehaviour = {
  lateJoin: choice(
    { handled: "current", dropped: "unreleased" },
    "What becomes of an abandoned JoinGroup that arrives after a later request of its consumer. To drop it, requests would need numbers.",
  ),
  lateHeartbeat: choice(
    { handled: "current", dropped: "unreleased" },
    "The same question for an abandoned heartbeat of KIP-848.",
  ),
  rejoinEnds: choice(
    { atSync: "current", atJoin: "older" },
    "The answer with which a classic consumer stops trying to join.",
  ),
  refusedSync: choice(
    { rejoins: "current", resets: "older" },
    "What a classic consumer does after REBALANCE_IN_PROGRESS for its SyncGroup. `resets`: it also forgets its generation.",
  ),
  refusedCommit: choice(
    { rejoins: "current", resets: "older" },
    "What a classic consumer does after REBALANCE_IN_PROGRESS for a commit. `resets`: it commits in any phase, and then forgets its id.",
  ),
  oldErrors: choice(
    { ignored: "current", obeyed: "older" },
    "What a classic consumer does with the error of a heartbeat from an earlier generation. `obeyed`: it also sends heartbeats while it joins.",
  ),
  rivalClaims: choice(
    { laterWins: "current", bothKept: "older" },
    "What a sticky assignor does when two members claim one partition.",
  ),
  oldClaims: choice(
    { tolerated: "current", fatal: "older" },
    "What a cooperative leader does when it moves a partition that a member claims from an earlier generation.",
  ),
  memberId: choice({ ofClient: "current", ofCoordinator: "wrong" }, "Who makes the id of a member of KIP-848."),
  reportedPartitions: choice(
    { finished: "current", granted: "unreleased" },
    "The partitions that a consumer of KIP-848 lists in its heartbeat. `granted`: also those that it has yet to add.",
  ),
  revocation: choice(
    { inPoll: "current", inBackground: "older" },
    "When a consumer of KIP-848 gives up a partition. `inBackground`: also while a poll has collected its records.",
  ),
  commitBeforeRevoking: choice(
    { sent: "current", skipped: "wrong" },
    "Whether a consumer with enable.auto.commit commits before it gives up partitions.",
  ),
  failedOffsetFetch: choice(
    { repeated: "current", resets: "wrong" },
    "What a consumer does when its request for a committed offset fails. `resets`: it applies auto.offset.reset.",
  ),
}
