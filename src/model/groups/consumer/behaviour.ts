import { choice } from "../../choice.ts"

/** The rules of consumers and of their connections. */
export const consumerBehaviour = {
  lateJoin: choice(
    { handled: "current", dropped: "unreleased" },
    "What happens to an abandoned JoinGroup that arrives after a later request of its consumer. Dropping it would require numbered requests.",
  ),
  lateHeartbeat: choice(
    { handled: "current", dropped: "unreleased" },
    "What happens to an abandoned KIP-848 heartbeat that arrives after a later request of its consumer.",
  ),
  rejoinEnds: choice(
    { atSync: "current", atJoin: "older" },
    "Which response ends a classic consumer's attempts to join: SyncGroup or JoinGroup.",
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
  memberId: choice(
    { ofClient: "current", ofCoordinator: "wrong" },
    "Whether the client or the coordinator generates the member id with KIP-848.",
  ),
  reportedPartitions: choice(
    { finished: "current", granted: "unreleased" },
    "The partitions that a KIP-848 consumer lists in its heartbeat. `granted`: also those that it has yet to add.",
  ),
  fencedLeave: choice(
    { skipped: "current", sent: "unreleased" },
    "Whether a KIP-848 consumer sends a leave heartbeat if it was fenced and has not rejoined.",
  ),
  revocation: choice(
    { inPoll: "current", inBackground: "older" },
    "When a KIP-848 consumer releases a partition. `inBackground`: also while a poll has collected its records.",
  ),
  commitBeforeRevoking: choice(
    { sent: "current", skipped: "wrong" },
    "Whether a consumer with enable.auto.commit commits before it releases partitions.",
  ),
  failedOffsetFetch: choice(
    { repeated: "current", resets: "wrong" },
    "What a consumer does when its request for a committed offset fails. `resets`: it applies auto.offset.reset.",
  ),
}
