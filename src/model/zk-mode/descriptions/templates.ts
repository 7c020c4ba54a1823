/**
 * The sentences with which counterexamples describe the actions and violations of the ZooKeeper mode. A name in braces
 * is filled in from the action's parameters, or from the details of the violation.
 */
import type { ViolationTemplates } from "../../broker/descriptions/violations.ts"
import type { ActionDescriptions } from "../../timeline-parts.ts"

const broker = "broker {broker}"
const controller = "controller {controller}"

/** What happens only with ZooKeeper. */
export const actionDescriptions: ActionDescriptions = {
  CrashWhileLoadingLogs: [broker, "starts, and crashes while it loads its logs"],
  DeleteUndatedSegment: [broker, "deletes a segment whose timestamp reads as 0"],
  BeginLogCreation: [broker, "reads the settings for a new log"],
  FailToCreateLog: [broker, "cannot create a log without its ZooKeeper session"],
  FailToRenewSession: [broker, "loses its ZooKeeper session and opens no new one"],
  FailToResign: [broker, "loses its session as the controller and fails to close a connection"],
  FailAuthentication: [broker, "fails to authenticate with ZooKeeper, and its connection is {connection}"],
  ConnectToZooKeeper: [broker, "connects to ZooKeeper {server}", "minor"],
  DisconnectFromZooKeeper: [broker, "loses its connection to ZooKeeper"],
  ControlledShutdownTimesOut: [broker, "gets no response to its controlled shutdown in time"],
  RetryControlledShutdown: [broker, "retries its controlled shutdown", "minor"],
  HandleLateStopReplica: [broker, "handles the first copy of StopReplica only now"],
  ResendStopReplica: [controller, "sends StopReplica to broker {broker} again, while the first copy waits there"],
  FailControllerEvent: ["controller {broker}", "is about to hit an unexpected error", "minor"],
  FailReassignment: ["controller {broker}", "is about to hit an unexpected error", "minor"],
  FailIsrWrite: [controller, "cannot store the ISR that broker {broker} requests"],
  ReportDiskFailure: [controller, "learns that a disk of broker {broker} has failed"],
  WriteReassignment: ["a tool", "writes to ZooKeeper that {partition} is to move from broker {from} to broker {to}"],
  DeleteControllerNode: ["somebody", "deletes the node /controller"],
}

/**
 * The sentences for violations, by the name of the property or by the `what` of its details. Of several sentences, the first one
 * whose fields all exist is used.
 */
export const violationTemplates: ViolationTemplates = {
  "one-controller-acts": [
    "Brokers {brokers} both act as the controller of epoch {controllerEpoch}.",
    "The controller of epoch {writtenInControllerEpoch} has changed {partition}, although epoch {currentControllerEpoch} has begun.",
  ],
  "not one controller": ["Brokers {controllers} act as the controller.", "No broker acts as the controller."],
  "a deletion that is not completed": ["Topic {topic} stays marked for deletion."],
  "a reassignment that the controller does not know": [
    "ZooKeeper stores a reassignment of {partition} that the controller does not know.",
  ],
  "a request for a deleted partition": [
    "/admin/reassign_partitions keeps a request for {partition}, although its topic is deleted.",
  ],
  "a log with old settings": [
    "Broker {broker} uses min.insync.replicas {used} for {partition}, but the topic has {configured}.",
  ],
  "nothing-changes-without-zookeeper": ["The node {path} changes while ZooKeeper has no majority."],
  "one-registration-per-broker": [
    "The session of broker {broker} is alive, but its registration is no longer its own.",
  ],
  "requests-reach-the-life-they-are-meant-for": [
    "Broker {broker} applies a {request} request that was sent for its earlier registration.",
  ],
  "stopping-brokers-stay-out-of-isrs": [
    "Broker {broker} joins the ISR of {partition} while the controller shuts it down.",
  ],
}
