import { z } from "zod"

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
      .describe("How often a leader and a follower can lose each other. Restarts count too (MaxTimeoutFailures)."),
    maxRestarts: count.max(9).default(0).describe("How often servers can restart (MaxRestarts)."),
    proposeTo: z
      .enum(["newLeaderSent", "newLeaderAcked"])
      .default("newLeaderSent")
      .describe(
        "Which followers receive PROPOSE. `newLeaderSent`: all to which the leader has sent NEWLEADER. `newLeaderAcked`: only those that have acknowledged it, which is wrong. This is the first ambiguity that model checking found.",
      ),
    redundantPropose: z
      .enum(["ignored", "error"])
      .default("ignored")
      .describe(
        "What a follower does with a PROPOSE for a transaction that NEWLEADER has already brought. `ignored`: nothing. `error`: it counts as an error, which is wrong. This is the second ambiguity.",
      ),
    commitLdZxid: z
      .enum(["lastCommitted", "acknowledged"])
      .default("lastCommitted")
      .describe(
        "How much COMMIT-LD commits for a follower that joins late. `lastCommitted`: everything that the leader has committed. `acknowledged`: everything that the follower has acknowledged, which is wrong. This is the third ambiguity.",
      ),
    quorum: z
      .enum(["majority", "half", "anyServer"])
      .default("majority")
      .describe(
        "How many servers make a quorum. `majority`: more than half. `half`: half of them, rounded up, which is wrong. `anyServer`: one, which is wrong.",
      ),
    newEpoch: z
      .enum(["aboveAll", "highest"])
      .default("aboveAll")
      .describe(
        "Which epoch a new leader proposes. `aboveAll`: one more than the highest epoch that its quorum has accepted. `highest`: that epoch itself, but at least 1, which is wrong.",
      ),
    initialHistory: z
      .enum(["mostRecent", "own"])
      .default("mostRecent")
      .describe(
        "The history that a leader begins with. `mostRecent`: the most recent one in its quorum. `own`: its own, which is wrong.",
      ),
    leaderDelivers: z
      .enum(["beforeBroadcast", "later"])
      .default("beforeBroadcast")
      .describe(
        "When a leader delivers its initial history. `beforeBroadcast`: before it accepts requests. `later`: with the next commit, which is wrong.",
      ),
    tail: z
      .enum(["dropped", "delivered"])
      .default("dropped")
      .describe(
        "What happens to transactions that a follower has and its new leader lacks. `dropped`: the follower removes them. `delivered`: it keeps them after the leader's and delivers them too, which is wrong.",
      ),
    proposeGaps: z
      .enum(["refused", "accepted"])
      .default("refused")
      .describe(
        "What a follower does with a transaction if it lacks the one before. `refused`: it reports an error. `accepted`: it adds the transaction to its history, which is wrong.",
      ),
  })
  .readonly()

export type ZabConfig = z.output<typeof zabConfig>
