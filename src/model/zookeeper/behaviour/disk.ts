import { choice } from "../../choice.ts"

/** What the levels `zab` and `server` write to disk, and what a leader does at the limits of its epoch. */
export const diskBehaviour = {
  zxidRollover: choice(
    { stepsDown: "current", goesOn: "older" },
    "What a leader does when it has used all zxids of its epoch. `stepsDown`: it stops leading. `goesOn`: it continues with the zxids of the next epoch; the first of them looks like the start of an epoch and is never acknowledged.",
    { notWith: { grain: "atomic" } },
  ),
  lastZxid: choice(
    { database: "current", log: "older" },
    "Where a server looks up its last zxid, for its vote and, with `epochs: fromLog`, for its epoch. `database`: in its database. `log`: in its log, so a server with a snapshot and an empty log votes with zxid 0.",
  ),
  missingSnapshot: choice(
    { refused: "current", startsEmpty: "older", ignoresLog: "older" },
    "What a server does if it has a log but has lost its snapshots. `refused`: it does not start. `startsEmpty`: it replays the log over an empty tree. `ignoresLog`: it starts with an empty tree, as 3.5.6 does with `snapshot.trust.empty` (ZOOKEEPER-3644).",
  ),
  learnerSnapshot: choice(
    { synced: "current", unsynced: "older" },
    "Whether the snapshot that a learner gets from its leader is on disk when the learner acknowledges NEWLEADER. `synced`: it is. `unsynced`: a power failure can destroy it, and then the server starts from its older snapshot and what it has logged since.",
    { onlyWith: { grain: "server" } },
  ),
  emptyDatabase: choice(
    { votes: "current", waits: "setting" },
    "What a server does if it starts without a database (`zookeeper.db.autocreate`). `votes`: it takes part in elections as if nothing had ever been written. `waits`: it has no vote until a leader has synchronised it.",
  ),
  memoryAhead: choice(
    { kept: "current", reloaded: "unreleased" },
    (condition) =>
      `What a server does if it looks for a leader and has applied transactions that it could not log. \`kept\`: it keeps them in memory, so its log gets a gap. \`reloaded\`: it loads its disk again. No release does \`reloaded\`. It matters ${condition}.`,
    { onlyWith: { "budgets.diskErrors": true } },
  ),
  failedTruncation: choice(
    { exits: "current", goesOn: "older" },
    (condition) =>
      `What a learner does if it cannot truncate its log. \`exits\`: its process ends. \`goesOn\`: it looks for a leader, and silently writes no more snapshots (ZOOKEEPER-3701). It matters ${condition}.`,
    { onlyWith: { "budgets.truncationErrors": true } },
  ),
  sessionProgress: choice(
    { sessionsFirst: "current", zxidFirst: "older" },
    (condition) =>
      `When a server counts the start or end of a session as applied. \`sessionsFirst\`: after it has updated its sessions. \`zxidFirst\`: before that, so a snapshot can claim the transaction and lack it (ZOOKEEPER-3144). It matters ${condition}.`,
    { onlyWith: { "budgets.snapshots": true } },
  ),
  epochFiles: choice(
    { fileFirst: "current", memoryFirst: "older" },
    "When a server uses an epoch that it accepts. `fileFirst`: after it has written the epoch to disk. `memoryFirst`: before that, so it keeps using an epoch that it could not write.",
  ),
  bootEpoch: choice(
    { refused: "current", fromLog: "unreleased", fromSnapshot: "older" },
    "What a starting server does if its last transaction is of a later epoch than its current epoch on disk. `fromLog`: it takes the later epoch as its current one. `fromSnapshot`: the same, but only if that transaction comes from a snapshot. `refused`: it does not start, which is what ZooKeeper's code does.",
  ),
  snapshotAfterTruncation: choice(
    { loaded: "current", passedOver: "unreleased" },
    "Which snapshot a server loads after it has truncated its log. `passedOver`: one from before the truncation point, or its leader's if it has none. `loaded`: the newest one, which may contain the truncated transactions; ZooKeeper's code does this.",
  ),
  truncatedLog: choice(
    { throughNext: "current", exact: "unreleased" },
    "Where a learner cuts its log at TRUNC. `throughNext`: after the first transaction at or above the zxid, so one too many stays if the log lacks that zxid, and the process ends if there is none. `exact`: before the first transaction above the zxid. No release does `exact`.",
    { onlyWith: { grain: "server" } },
  ),
  logBeforeSync: choice(
    { kept: "current", dropped: "unreleased" },
    "What happens to a learner's old log when it writes the snapshot that ends SNAP or TRUNC. `kept`: it stays, without the transactions that only the snapshot has, and the server can send a DIFF from it as a leader (ZOOKEEPER-2846). `dropped`: it is deleted. No release does `dropped`.",
    { onlyWith: { grain: "server" } },
  ),
  multiProgress: choice(
    { whole: "current", firstChange: "older" },
    "When a server counts a multi as applied. `whole`: after its last change. `firstChange`: after its first change, so a snapshot taken in between claims to contain all of them.",
  ),
  replay: choice(
    {
      idempotent: "current",
      withoutSessionPzxid: "older",
      withoutPzxid: "older",
      parentRequired: "older",
      counted: "older",
    },
    "What happens when a server replays transactions that its snapshot already contains. `idempotent`: the tree comes out the same. `withoutSessionPzxid`: the end of a session does not update the parent of an ephemeral node that is already gone (ZOOKEEPER-3145). `withoutPzxid`: a deleted child that is already gone does not update the pzxid of its parent. `parentRequired`: in addition, the server does not start if the parent of a created node is gone (ZOOKEEPER-1573). `counted`: each applied change raises the counter for sequential names, so changes that the snapshot already contains are missed (ZOOKEEPER-1046).",
  ),
  multiRollback: choice(
    { restoresParents: "current", forgetsParents: "older" },
    "What a leader still knows about the parent nodes in a multi that has failed. `restoresParents`: every earlier proposal. `forgetsParents`: only applied transactions, so it forgets what other proposals change.",
  ),
}
