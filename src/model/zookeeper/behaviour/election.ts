import { choice } from "../../choice.ts"

/** How the levels `zab` and `server` elect a leader and notice that it is lost. */
export const electionBehaviour = {
  election: choice(
    { fast: "current", oracle: "setting", oracleWithEpoch: "setting" },
    "How servers elect a leader. `fast`: by the notifications of fast leader election. `oracle`: in one step that sees every reachable server. `oracleWithEpoch`: the same step also agrees on the new epoch. With `grain: zab`, `fast` means `oracle`.",
  ),
  voteOrder: choice(
    { epochFirst: "current", numberOverEpoch: "older" },
    "Which of two votes wins. `epochFirst`: the later epoch, then the larger zxid, then the larger server number. `numberOverEpoch`: with equal zxids the larger server number wins whatever the epochs, so each of two votes can beat the other.",
  ),
  electionEnd: choice(
    { quorum: "current", everybody: "older" },
    "When a server ends its election. `quorum`: once a quorum has the same vote, or follows the same leader. `everybody`: also once every voter has voted, for any candidate, or one server of the same round says that it leads.",
  ),
  leaderRound: choice(
    { checked: "current", ignored: "older" },
    "What a server does when others say that it leads them. `checked`: it leads only if they elected it in its current round. `ignored`: it goes back to the round in which they elected it.",
  ),
  leaderHeard: choice(
    { inRound: "current", ever: "older" },
    "When a server joins a leader that servers of its round follow. `inRound`: once the leader has said in this round that it leads. `ever`: also if the leader said so in another round.",
  ),
  sameVotes: choice(
    { leaderAndEpoch: "current", whole: "older" },
    "When servers that have finished their elections count as having found the same leader. `leaderAndEpoch`: if leader and epoch are equal. `whole`: only if round and zxid are equal too.",
  ),
  voteRefresh: choice(
    { onceServing: "current", never: "older" },
    "Which epoch a server gives when it tells others who leads. `onceServing`: once it serves, the epoch that it agreed on with the leader. `never`: always the epoch that it voted with.",
  ),
  lateAnswers: choice(
    { kept: "current", dropped: "setting" },
    "What happens to a notification that responds to a server after its election has ended. `kept`: the server may receive it in its next election. `dropped`: it is lost, which leaves fewer states to search.",
  ),
  electionConnections: choice(
    { separate: "current", oneAfterAnother: "older", toWildcard: "older" },
    "How servers open their election connections. `separate`: independently. `oneAfterAnother`: a server that waits for one that does not respond sends no votes to the others (ZOOKEEPER-3756). `toWildcard`: servers know their own address as 0.0.0.0, so one with a larger number cannot connect back to one that has restarted (ZOOKEEPER-2164).",
    { onlyWith: { grain: "server" } },
  ),
  electionKeepAlive: choice(
    { off: "current", on: "setting" },
    (condition) =>
      `Whether servers notice soon that an election connection has died (\`zookeeper.tcpKeepAlive\`). \`off\`: only after many minutes, or when one of them restarts. \`on\`: soon, and they connect again. It matters ${condition}.`,
    { onlyWith: { "budgets.staleConnections": true } },
  ),
  leaderSupport: choice(
    { voters: "current", learners: "older" },
    "Which servers a leader counts to see whether it still has a quorum. `voters`: its followers and itself. `learners`: observers too.",
  ),
}
