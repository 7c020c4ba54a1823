import { choice } from "../../choice.ts"

/** How the levels `zab` and `server` agree on an epoch and bring learners to their leader's history. */
export const synchronisationBehaviour = {
  epochChoice: choice(
    { aboveAll: "current", aboveGreater: "older", greatest: "wrong" },
    "Which epoch a new leader proposes. `aboveAll`: one more than the largest epoch that any server of its quorum has accepted. `aboveGreater`: one more than its own; the accepted epoch of another server counts only if it is larger than that, so the new epoch can equal an accepted one. `greatest`: the largest accepted epoch itself, which is wrong.",
  ),
  epochAcknowledgements: choice(
    { quorum: "current", none: "wrong" },
    "Whether a leader waits for acknowledgements of its epoch before it synchronises learners. `quorum`: it waits for a quorum. `none`: it does not wait.",
  ),
  laterAcceptedEpoch: choice(
    { ignored: "current", stepsDown: "unreleased" },
    "What a leader does when a learner connects that has accepted a later epoch than the leader's. `ignored`: it offers its own epoch, which the learner rejects again and again, as in all releases. `stepsDown`: it steps down, so that the next epoch is a later one.",
  ),
  epochs: choice(
    { durable: "current", fromLog: "older" },
    "What a restarted server knows of epochs. `durable`: its accepted and its current epoch, from files on its disk. `fromLog`: only the epoch of its last transaction.",
  ),
  earlierEpoch: choice(
    { refused: "current", accepted: "wrong" },
    "What a learner does if its leader proposes an earlier epoch than it has accepted. `refused`: it leaves that leader. `accepted`: it returns to that epoch, which is wrong.",
    { notWith: { grain: "atomic" } },
  ),
  historyCheck: choice(
    { checked: "current", unchecked: "wrong" },
    "What a leader does with a follower whose history is longer than its own. `checked`: it closes the connection. `unchecked`: it accepts the follower.",
  ),
  newLeaderLog: choice(
    { committed: "current", all: "older", queued: "older", none: "older" },
    "What a follower has in its log when it acknowledges NEWLEADER. `committed`: the transactions that it knows to be committed, which it has also applied. `all`: every transaction that it has received, as in 3.9.2. `queued`: they are queued for the log thread, which may write them later. `none`: none of them.",
  ),
  newLeaderEpoch: choice(
    { afterLog: "current", beforeLog: "older", atUpToDate: "wrong" },
    "When a follower stores its leader's epoch as its current epoch. `afterLog`: after the leader's history is on disk. `beforeLog`: before that. `atUpToDate`: when it starts to serve (ZOOKEEPER-1282).",
  ),
  newLeaderSteps: choice(
    { stepwise: "current", atOnce: "setting" },
    "How a learner prepares its acknowledgement of NEWLEADER. `stepwise`: a crash or another event may come between writing the snapshot, the log and the epoch. `atOnce`: all in one step, which leaves fewer states to search.",
  ),
  newLeaderOrder: choice(
    { last: "current", beforeSnapshot: "older" },
    "When a leader queues NEWLEADER for a learner that needs a snapshot. `last`: after everything else that the learner needs. `beforeSnapshot`: before it takes the snapshot, so transactions that the snapshot may already contain follow NEWLEADER.",
  ),
  snapshotTransfer: choice(
    { fuzzy: "current", atOnce: "setting" },
    "How a leader sends its tree to a learner. `fuzzy`: it keeps applying transactions meanwhile, and the tree may contain them. `atOnce`: in one step, which leaves fewer states to search.",
  ),
  lookingDatabase: choice(
    { woundOn: "current", asItWas: "older" },
    "What a server has in memory when it returns to LOOKING. `woundOn`: every transaction in its log. `asItWas`: only what it had applied.",
  ),
  lookingLogThread: choice(
    { stopped: "current", leftRunning: "older", stoppedLate: "older" },
    "What happens to the transactions queued for the log thread when a server returns to LOOKING. `stopped`: they are written first. `leftRunning`: the thread keeps writing them during the election. `stoppedLate`: they are written after the database has been brought up to date with the log, so the database lacks them.",
  ),
  incompleteSnapshot: choice(
    { cleared: "current", kept: "older" },
    "What a learner does if it loses its leader while the leader's snapshot is in memory and not yet on disk. `cleared`: it discards the snapshot. `kept`: it keeps it as its own state.",
  ),
  incompleteTruncation: choice(
    { kept: "current", cleared: "unreleased" },
    "What a learner does if it loses its leader after TRUNC, while it has applied commits that are not on its disk. `kept`: it keeps them in memory, so its log gets a gap (ZOOKEEPER-5094). `cleared`: it loads its disk again. No release does `cleared`.",
    { onlyWith: { grain: "server" } },
  ),
  zxidGaps: choice(
    { refused: "current", accepted: "older" },
    "What a server does if a transaction does not follow the previous one of its epoch. `refused`: it leaves its leader, or does not load such a log. `accepted`: it goes on.",
    { onlyWith: { grain: "server" } },
  ),
  divergence: choice(
    { truncated: "current", kept: "older" },
    "What a leader sends a follower whose last transaction lies within the leader's committed log but is not part of it. `truncated`: first TRUNC, which removes that transaction. `kept`: only the transactions after it.",
  ),
  truncation: choice(
    { toApplied: "current", toCommitted: "unreleased" },
    "Where a leader truncates the log of a follower that is ahead of it. `toApplied`: after the last transaction that the leader has applied. Later ones may be committed, and the follower loses them until it gets them again. `toCommitted`: after the last committed transaction. No release does `toCommitted`.",
  ),
  earlierAcknowledgements: choice(
    { counted: "current", forgotten: "unreleased" },
    "What a leader does with acknowledgements that a follower sent before it lost its connection. `counted`: they still count, although the follower may have to truncate those transactions. `forgotten`: they no longer count once the leader synchronises the follower again. No release does `forgotten`.",
  ),
  logOnDisk: choice(
    { sent: "current", tooLarge: "setting" },
    "What a leader sends a learner that is behind its committed log. `sent`: transactions from its log on disk. `tooLarge`: its tree, as when the log files are large in relation to the snapshot.",
    { onlyWith: { grain: "server" } },
  ),
  logGap: choice(
    { noticed: "current", missed: "older" },
    "What a leader does if its log on disk ends before its committed log in memory begins, and a learner needs both. `noticed`: it sends its tree. `missed`: it sends the two without the transactions between them.",
    { onlyWith: { grain: "server" } },
  ),
  syncedTransactions: choice(
    { remembered: "current", whenLogged: "older", notRemembered: "older" },
    "Which transactions of its synchronisation a follower keeps in its committed log, to send to other servers later. `remembered`: all that it applies. `whenLogged`: those that it also writes to its log. `notRemembered`: none.",
  ),
  differenceZxid: choice(
    { asApplied: "current", atOnce: "older" },
    "What a learner treats as its last zxid when its leader begins to send a DIFF. `asApplied`: the last transaction that it has applied. `atOnce`: the last transaction of the DIFF, although it has received none of them yet.",
  ),
}
