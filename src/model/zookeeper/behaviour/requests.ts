import * as z from "zod"
import { choice } from "../../choice.ts"

/** How the levels `zab` and `server` serve sessions, and how much of their history servers keep at hand. */
export const requestBehaviour = {
  closingSessions: choice(
    { refused: "current", accepted: "older" },
    "What a leader does with a request of a session that it is closing. `refused`: it rejects the request. `accepted`: it accepts requests until the end of the session is applied.",
  ),
  sessionOwner: choice(
    { checked: "current", unchecked: "older" },
    "What a leader does with a request that comes through a server which the session has left. `checked`: it rejects the request. `unchecked`: it accepts it.",
  ),
  sync: choice(
    { leaderAlone: "current", quorum: "unreleased" },
    "How a leader responds to `sync`. `leaderAlone`: once its proposals are committed, without asking a quorum whether it still leads. `quorum`: by committing a transaction that changes nothing; ZOOKEEPER-1675 requests a cheaper way.",
  ),
  newEpochZxid: choice(
    { shown: "current", hidden: "unreleased" },
    "Which zxid a new leader reports to clients before the first transaction of its epoch. `shown`: (epoch, 0), which no follower has. `hidden`: the zxid of its last transaction. No release does `hidden`.",
  ),
  commitLogCount: z
    .int()
    .min(1)
    .max(500)
    .default(500)
    .describe(
      "How many committed transactions a server keeps in memory, to send to learners that are slightly behind.",
    ),
  snapCount: z
    .int()
    .min(1)
    .max(100_000)
    .default(100_000)
    .describe(
      "How many transactions the log may hold before the server takes a snapshot and removes them from the log.",
    ),
}
