import { choice } from "../../choice.ts"

/** How the threads of a server stop, at the level `server`. */
export const threadBehaviour = {
  failedLeader: choice(
    { stepsDown: "current", stays: "older" },
    (condition) =>
      `What a leader does if it cannot write to its log. \`stepsDown\`: it looks for a leader. \`stays\`: it serves no requests but keeps its followers (ZOOKEEPER-2247). It matters ${condition}.`,
    { onlyWith: { "budgets.diskErrors": true } },
  ),
  leaderShutdown: choice(
    { withoutLock: "current", withLock: "older" },
    "How a leader without a quorum waits for its log thread. `withoutLock`: the thread can finish. `withLock`: it holds a lock that the thread needs to acknowledge a proposal, so both wait forever (ZOOKEEPER-2380).",
    { onlyWith: { grain: "server" } },
  ),
  lookingCommitThread: choice(
    { leftRunning: "current", awaited: "unreleased" },
    (condition) =>
      `What happens to a stalled commit thread when a learner looks for a leader. \`leftRunning\`: it can apply its write after later ones (ZOOKEEPER-3598). \`awaited\`: the learner waits for it. No release does \`awaited\`. It matters ${condition}.`,
    { onlyWith: { "budgets.stalledCommits": true } },
  ),
}
