// The bugs that `Raft` has behind a switch.

export const bugs = {
  "figure-8": "commits an entry of an older term by counting its replicas",
  "vote-not-saved": "forgets its vote in a restart",
  "vote-any-log": "votes for a candidate whose log is behind",
  "stale-vote-reply": "counts a vote from an earlier term",
  "duplicate-vote": "counts a repeated vote twice",
  "stale-append-truncates": "cuts off its log after a late append",
  "match-from-own-log": "assumes that a reply covers the leader's whole log",
  "local-read": "reads without asking a majority",
  "never-catches-up": "the last node commits nothing as a follower",
  "stale-append-reply": "counts a reply from an earlier term in which it led",
  "vote-forgotten": "forgets its vote when it hears from the leader",
  "late-sync": "syncs new entries only in its next step, after it has confirmed them",
  "snapshot-rolls-back": "installs a late snapshot, although it has committed more",
  "snapshot-keeps-conflict": "keeps its log if that reaches a received snapshot, without comparing the terms",
  "snapshot-drops-suffix": "drops its whole log for a received snapshot, although that log matches it",
  "snapshot-wrong-term": "gives a snapshot the current term, and not that of its last entry",
  "snapshot-ignored-in-vote": "votes as if its log were empty when all entries are compacted",
  "snapshot-beyond-commit": "also compacts the entries that are not committed",
  "snapshot-late-sync": "syncs a snapshot only in its next step, after it has deleted the log",
  "snapshot-wrong-match": "assumes that a follower with its snapshot has the leader's whole log",
} as const

/** These need a single voter, or a feature that only production-adapter.ts uses. */
export const productionBugs = {
  "sole-voter-waits": "counts votes only when a reply arrives",
  "send-before-sync": "sends its messages while its writes still wait for the disk",
  "apply-before-sync": "applies and acknowledges while its writes still wait for the disk",
  "joint-counts-new-only": "needs only a majority of the new voters in a joint configuration",
  "joint-abandoned": "leaves a joint configuration only if it has entered that as the leader",
  "early-voter-change": "changes one voter without a joint configuration, also before its first commit as the leader",
  "learner-counts": "counts a learner's replies towards a commit",
  "learner-starves": "sends nothing to a learner",
  "leaving-voter-waits": "stops campaigning once it has stored its own removal",
  "transfer-forgotten": "ignores a transfer if it has inherited a log",
  "isolated-leader-stays": "counts any reply of its epoch as a sign of life, however old",
  "pre-vote-raises-term": "raises its term for a pre-vote",
  "pre-vote-always-granted": "grants each pre-vote, whatever its log and its leader",
} as const

export type Bug = keyof typeof bugs | keyof typeof productionBugs
