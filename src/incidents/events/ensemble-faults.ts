// The finer faults of ZooKeeper's servers and clients. Each is one step of the model.

import type { ZooKeeperState } from "../../model/zookeeper/index.ts"
import type { EventWord } from "../language/vocabulary.ts"
import { clientArgument, serverArgument } from "./ensemble-arguments.ts"
import { asField, crashFirst, keyword, optional, type StepEvent, stepWord } from "./step-word.ts"

type Word = EventWord<ZooKeeperState>

const crashServer = crashFirst<ZooKeeperState>("CrashServer", "serverCrashes")

const serverWord = (name: string, event: Omit<StepEvent<ZooKeeperState>, "args">): Word =>
  stepWord(name, { ...event, args: [serverArgument] })

const clientWord = (name: string, event: Omit<StepEvent<ZooKeeperState>, "args">): Word =>
  stepWord(name, { ...event, args: [optional(clientArgument)] })

/** The ZooKeeper of a Kafka cluster has these too. `lostTail` is the name of the event that loses a transaction. */
export const sharedServerWords = (lostTail: string): readonly Word[] => [
  serverWord("time-out-learner", {
    about: "let a ZooKeeper follower or observer give up on a leader that is only slow",
    actions: ["LearnerTimesOut"],
    spends: "timeouts",
    only: "while it follows a leader",
  }),
  serverWord("end-election-early", {
    about: "let a ZooKeeper server stop waiting for a better vote",
    actions: ["ConcludeElectionEarly"],
    spends: "timeouts",
    only: "while it has a majority for its vote, and a better vote is on its way",
  }),
  serverWord(lostTail, {
    about: "restart the ZooKeeper server without its last transaction",
    actions: ["RestartServerWithLostTail"],
    spends: "serverTailLosses",
    first: crashServer,
    only: "with `forceSync: no` and the level `atomic`, while some server lacks that transaction",
  }),
]

export const ensembleFaultWords: readonly Word[] = [
  ...sharedServerWords("lose-tail"),
  stepWord("propose-write", {
    about: "give a leader a write from a client outside the model",
    actions: ["ProposeWrite"],
    spends: "transactions",
    args: [optional(asField(serverArgument, "leader"))],
    only: "while that server leads",
  }),
  stepWord("propose-change", {
    about: "the same with a change of the tree: `create`, `create-child`, `delete` or `multi`",
    actions: ["ProposeNodeChange"],
    spends: "nodeChanges",
    args: [
      asField(serverArgument, "leader"),
      keyword("CHANGE", "change", {
        create: "create",
        "create-child": "createBelow",
        delete: "delete",
        multi: "multi",
      }),
    ],
    only: "while that server leads, and its tree allows the change",
  }),
  stepWord("snapshot", {
    about: "begin a fuzzy snapshot, which lets transactions pass at its `start`, or `midway`",
    actions: ["BeginSnapshot"],
    spends: "snapshots",
    args: [serverArgument, keyword("PAUSE", "pause", { start: "atTheBeginning", midway: "afterTheParents" })],
    only: "while the server serves, and writes no other snapshot",
  }),
  serverWord("snapshot-before-session", {
    about: "begin a snapshot between the two halves of a transaction that opens or closes a session",
    actions: ["BeginSnapshotBeforeSessions"],
    spends: "snapshots",
    only: "with `zookeeper.sessionProgress: zxidFirst`, while a follower applies such a transaction",
  }),
  serverWord("lose-snapshots", {
    about: "restart the server with its log, but without its snapshots",
    actions: ["RestartServerWithoutSnapshots"],
    spends: "serverSnapshotLosses",
    first: crashServer,
    only: "with `zookeeper.missingSnapshot: startsEmpty`",
  }),
  serverWord("lose-received-snapshot", {
    about: "restart the server without the snapshot that its leader has sent it",
    actions: ["RestartServerWithoutLeadersSnapshot"],
    spends: "serverSnapshotLosses",
    first: crashServer,
    only: "with `zookeeper.learnerSnapshot: unsynced`, after it has received one",
  }),
  serverWord("fail-epoch-write", {
    about: "let the server fail to write a new epoch to its disk",
    actions: ["FailToWriteEpoch"],
    spends: "epochWriteFailures",
    only: "while a leader offers it an epoch",
  }),
  serverWord("fail-log-write", {
    about: "let the server fail to write to its transaction log",
    actions: ["FailToLog"],
    spends: "diskErrors",
    only: "while a transaction waits to be logged",
  }),
  serverWord("fail-truncation", {
    about: "let a learner fail to truncate its log",
    actions: ["FailToTruncate"],
    spends: "truncationErrors",
    only: "while the next packet from its leader is TRUNC",
  }),
  serverWord("stall-commit", {
    about: "let a learner leave its leader while its commit thread stalls",
    actions: ["LeaveWithStalledCommit"],
    spends: "stalledCommits",
    only: "while a write waits to be applied",
  }),
  stepWord("lose-election-connection", {
    about: "let the connection for the votes of two servers die unnoticed, until `heal`",
    actions: ["LoseVoteConnection"],
    spends: "staleConnections",
    args: [serverArgument, asField(serverArgument, "other")],
    only: "while it works, and with the smaller number first",
  }),
  clientWord("abandon-session", {
    about: "let a client give up its session, which ZooKeeper keeps until it expires",
    actions: ["AbandonSession"],
    spends: "abandonedSessions",
    only: "while it has a session",
  }),
  clientWord("crash-client", {
    about: "kill a client",
    actions: ["CrashClient"],
    spends: "clientCrashes",
    only: "while it runs",
  }),
  clientWord("restart-client", { about: "start a client", actions: ["RestartClient"], only: "after it has crashed" }),
]
