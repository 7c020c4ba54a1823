// The rarer faults and requests of a cluster with ZooKeeper. Each is one step of the model.

import { sharedServerWords } from "./ensemble-faults.ts"
import { brokerArgument, type KafkaWord, partitionArgument, topicArgument } from "./kafka-arguments.ts"
import { endBroker } from "./kafka-brokers.ts"
import { keyword, optional, stepWord } from "./step-word.ts"

const controllerWords: readonly KafkaWord[] = [
  stepWord("delete-controller-znode", {
    about: "delete /controller, so that the brokers elect a controller again",
    actions: ["DeleteControllerNode"],
    spends: "controllerMoves",
    only: "while ZooKeeper has a quorum and that znode",
  }),
  stepWord("allow-unclean", {
    about: "set the topic's unclean.leader.election.enable to true",
    actions: ["AllowUncleanElection"],
    spends: "configsAltered",
    args: [topicArgument],
    only: "while it is false",
  }),
  stepWord("fail-controller-event", {
    about:
      "let an unexpected error end the controller's next event about `brokers`, `topics`, `deletions` or a `broker-startup`",
    actions: ["FailControllerEvent"],
    spends: "failedEvents",
    args: [
      keyword("SUBJECT", "at", {
        brokers: "brokers",
        topics: "topics",
        deletions: "deletions",
        "broker-startup": "brokerStartup",
      }),
    ],
    only: "while there is a controller, and no other error is pending",
  }),
  stepWord("fail-reassignment", {
    about: "let an unexpected error end the next reassignment after its start is stored",
    actions: ["FailReassignment"],
    spends: "failedReassignments",
    only: "while there is a controller, and no other error is pending",
  }),
  stepWord("fail-isr-write", {
    about: "let the controller fail to store the ISR that this leader has asked for",
    actions: ["FailIsrWrite"],
    spends: "failedIsrWrites",
    args: [brokerArgument],
    only: "while that request waits at the controller",
  }),
  stepWord("fail-resignation", {
    about: "expire the controller's session, and let it fail to close a connection",
    actions: ["FailToResign"],
    spends: "failedResignations",
    args: [brokerArgument],
    only: "with `kafka.interruptedResignation: barsBroker`, while it sends requests",
  }),
  stepWord("resend-stop-replica", {
    about: "let the broker get a StopReplica request twice, and handle the first copy late",
    actions: ["ResendStopReplica"],
    spends: "stopReplicasResent",
    args: [brokerArgument],
    only: "while a reassignment's StopReplica request is on its way to it",
  }),
]

const brokerWords: readonly KafkaWord[] = [
  stepWord("fail-authentication", {
    about: "let ZooKeeper reject the broker's authentication. The connection is `lost`, or in some releases `kept`",
    actions: ["FailAuthentication"],
    spends: "authenticationFailures",
    args: [brokerArgument, keyword("CONNECTION", "connection", { lost: "lost", kept: "kept" })],
    only: "while it is connected",
  }),
  stepWord("fail-session-renewal", {
    about: "expire the broker's session, and let it fail to open a new one",
    actions: ["FailToRenewSession"],
    spends: "failedRenewals",
    args: [brokerArgument],
    only: "while it is connected",
  }),
  stepWord("crash-while-loading", {
    about: "start the broker, after a controlled shutdown if it runs, and kill it while it loads its logs",
    actions: ["CrashWhileLoadingLogs"],
    spends: "interruptedLoads",
    args: [brokerArgument],
    first: {
      action: "ShutDownBroker",
      spends: ["controlledShutdowns", "brokerCrashes"],
      run: (draft, { broker }) => endBroker(draft, Number(broker), "ShutDownBroker"),
    },
    only: "if it has stopped that way",
  }),
  stepWord("slow-log-creation", {
    about: "let the broker read the settings for a new log now, and create the log later",
    actions: ["BeginLogCreation"],
    spends: "slowLogCreations",
    args: [brokerArgument, optional(partitionArgument)],
    only: "while the LeaderAndIsr request for that log waits",
  }),
  stepWord("fail-log-creation", {
    about: "let the broker fail to create a follower's log",
    actions: ["FailToCreateLog"],
    spends: "failedLogCreations",
    args: [brokerArgument, optional(partitionArgument)],
    only: "while its session has expired, and the LeaderAndIsr request for that log waits",
  }),
]

export const zooKeeperModeFaultWords: readonly KafkaWord[] = [
  ...controllerWords,
  ...brokerWords,
  ...(sharedServerWords("lose-zookeeper-tail") as readonly unknown[] as readonly KafkaWord[]),
]
