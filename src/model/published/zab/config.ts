import * as z from "zod"
import { choice } from "../../choice.ts"

const count = z.int().min(0)

/**
 * The bounds of the published specification of Zab, and its choices. The first value of each choice is the right one.
 */
export const zabConfig = z
  .strictObject({
    servers: z.int().min(1).max(6).default(3).describe("The number of servers, with ids 1, 2, …"),
    maxTransactions: count.max(9).default(2).describe("How long a history can get (MaxTransactionNum)."),
    maxTimeouts: count
      .max(9)
      .default(1)
      .describe(
        "How often a leader and a follower can lose their connection. Restarts count too (MaxTimeoutFailures).",
      ),
    maxRestarts: count.max(9).default(0).describe("How often servers can restart (MaxRestarts)."),
    proposeTo: choice(
      { newLeaderSent: "current", newLeaderAcked: "wrong" },
      "Which followers receive PROPOSE. `newLeaderSent`: all to which the leader has sent NEWLEADER. `newLeaderAcked`: only those that have acknowledged it, which is wrong. This is the first ambiguity that model checking found.",
    ),
    redundantPropose: choice(
      { ignored: "current", error: "wrong" },
      "What a follower does with a PROPOSE for a transaction that NEWLEADER has already brought. `ignored`: nothing. `error`: it counts as an error, which is wrong. This is the second ambiguity.",
    ),
    commitLdZxid: choice(
      { lastCommitted: "current", acknowledged: "wrong" },
      "How much COMMIT-LD commits for a follower that joins late. `lastCommitted`: everything that the leader has committed. `acknowledged`: everything that the follower has acknowledged, which is wrong. This is the third ambiguity.",
    ),
    quorum: choice(
      { majority: "current", half: "wrong", anyServer: "wrong" },
      "How many servers make a quorum. `majority`: more than half. `half`: half of them, rounded up, which is wrong. `anyServer`: one, which is wrong.",
    ),
    newEpoch: choice(
      { aboveAll: "current", highest: "wrong" },
      "Which epoch a new leader proposes. `aboveAll`: one more than the highest epoch that its quorum has accepted. `highest`: that epoch itself, but at least 1, which is wrong.",
    ),
    initialHistory: choice(
      { mostRecent: "current", own: "wrong" },
      "The history that a leader begins with. `mostRecent`: the most recent one in its quorum. `own`: its own, which is wrong.",
    ),
    leaderDelivers: choice(
      { beforeBroadcast: "current", later: "wrong" },
      "When a leader delivers its initial history. `beforeBroadcast`: before it accepts requests. `later`: with the next commit, which is wrong.",
    ),
    tail: choice(
      { dropped: "current", delivered: "wrong" },
      "What happens to transactions that a follower has and its new leader lacks. `dropped`: the follower removes them. `delivered`: it keeps them after the leader's and delivers them too, which is wrong.",
    ),
    proposeGaps: choice(
      { refused: "current", accepted: "wrong" },
      "What a follower does with a transaction if it lacks the one before. `refused`: it reports an error. `accepted`: it adds the transaction to its history, which is wrong.",
    ),
  })
  .readonly()

export type ZabConfig = z.output<typeof zabConfig>
