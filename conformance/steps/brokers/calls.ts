/** What each step of the model is for Kafka's controller and brokers. docs/internals/broker-comparison.md has the simplifications. */

import { targetReplicas } from "../../../src/model/broker/decisions/reassignment.ts"
import {
  type BrokerId,
  type PartitionName,
  replicaName,
  type TopicName,
  topicOf,
} from "../../../src/model/broker/index.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { newestVersion } from "../../../src/model/kraft/metadata-log.ts"
import { splitWords } from "../../../src/model/schedule.ts"
import { type Facts, requireSame } from "../runner.ts"
import type { KafkaCluster } from "./cluster.ts"
import * as deliveries from "./deliveries.ts"
import { sorted } from "./facts.ts"
import type { Traffic } from "./messages.ts"
import type { BrokerRun } from "./run.ts"

/** Each action has some of these. */
interface Choice {
  readonly broker: BrokerId
  readonly leader: BrokerId
  readonly follower: BrokerId
  readonly client: number
  readonly partition: PartitionName
  readonly topic: TopicName
  readonly keeps: number
  readonly minInsyncReplicas: number
  readonly from: BrokerId
  readonly to: BrokerId
  readonly replicas: readonly BrokerId[]
}

interface Context extends Traffic {
  readonly run: BrokerRun
  readonly cluster: KafkaCluster
  readonly before: KraftCluster
  readonly after: KraftCluster
}

export type StepCalls = (choice: Choice, context: Context) => Promise<unknown> | undefined

const onBroker =
  (op: string): StepCalls =>
  ({ broker, partition }, { cluster }) =>
    cluster.callBroker(broker, op, { partition })

const onController =
  (op: string, fields: Facts = {}): StepCalls =>
  (choice, { cluster }) =>
    cluster.callController(op, { ...choice, ...fields })

const read =
  (op: string): StepCalls =>
  ({ broker }, { run, cluster, after }) =>
    cluster.callBroker(broker, op, { end: run.endOf(after.followers[broker]?.position) })

const start: StepCalls = ({ broker }, { run }) => run.start(broker)

const startAfter =
  (op: string): StepCalls =>
  async ({ broker }, { run, cluster }) => {
    await cluster.callBroker(broker, op)
    await run.start(broker)
  }

/** The model has no steps for the periodic tasks that follow a deletion of records, so they run before a broker loses a log. */
const closeLogs =
  (op: "crash" | "shutDown" | "failDisk"): StepCalls =>
  async (choice, { cluster, before }) => {
    const { broker } = choice
    const shortened = Object.keys(cluster.brokers[broker]?.replicas ?? {}).filter(
      (partition) => (before.replicas[replicaName(broker, partition)]?.logStart ?? 0) > 0,
    )
    for (const partition of shortened) await cluster.callBroker(broker, "finishDeletion", { partition })
    if (shortened.length > 0) await cluster.callBroker(broker, "checkpointLogStarts")
    await cluster.callBroker(broker, op, { partition: choice.partition })
  }

/** Only at this moment do the sessions of fenced brokers agree too. */
const changeController: StepCalls = async ({ keeps }, { run, cluster, after }) => {
  await cluster.callController("failOver", { end: run.endOf(keeps) })
  const sessions = Object.entries(cluster.controller.brokers).flatMap(([id, one]) =>
    one.hasSession ? [Number(id)] : [],
  )
  requireSame("sessions", sorted(after.controller.sessions), sessions)
}

const expireSession: StepCalls = async ({ broker }, { cluster }) => {
  await cluster.callController("endSession", { broker })
  await cluster.callController("fenceStaleBrokers")
}

const registerAgain: StepCalls = async ({ broker }, { run, after }) =>
  requireSame("response", null, await run.register(broker, newestVersion(after).offset))

/** The model ends a session when a broker stops. Kafka lets it run out. */
const register: StepCalls = async (choice, context) => {
  const { broker } = choice
  if (context.cluster.controller.brokers[broker]?.hasSession)
    await context.cluster.callController("endSession", { broker })
  await registerAgain(choice, context)
}

/** The model leaves out heartbeats that only report an offset. A broker that stops has waited for those of the others. */
const sendHeartbeat: StepCalls = async (choice, context) => {
  const { cluster, before, after } = context
  const stops = after.brokers[choice.broker]?.status !== "up"
  const others = Object.keys(stops ? cluster.brokers : {})
    .map(Number)
    .filter((id) => id !== choice.broker)
  for (const broker of others) {
    const { isFenced = true, isStopping } = cluster.controller.brokers[broker] ?? {}
    if (!isFenced && !isStopping && before.brokers[broker]?.brokerEpoch !== null)
      await cluster.callController("heartbeat", { broker })
  }
  const wantsShutdown = before.brokers[choice.broker]?.shutdown != null
  requireSame("response", null, await cluster.callController("heartbeat", { ...choice, wantsShutdown }))
  if (stops) await closeLogs("shutDown")(choice, context)
}

const shrinkIsr: StepCalls = ({ leader, partition }, { cluster, after }) => {
  const { isr = [], pending } = after.replicas[replicaName(leader, partition)]?.leadership ?? {}
  const lagging = isr.filter((member) => !pending?.isr.includes(member))
  return cluster.callBroker(leader, "shrinkIsr", { partition, lagging })
}

/** A topic as the model has it, for the calls that create it or add partitions. */
export function describeTopic(run: BrokerRun, state: KraftCluster, topic: TopicName): Facts {
  const { topics, partitions } = newestVersion(state).metadata
  const { minInsyncReplicas, uncleanElection = run.config.kafka.uncleanElection === "on" } = topics[topic] ?? {}
  return {
    topic,
    assignment: Object.entries(partitions).flatMap(([name, { replicas }]) =>
      topicOf(name) === topic ? [replicas] : [],
    ),
    settings: { "min.insync.replicas": minInsyncReplicas, "unclean.leader.election.enable": uncleanElection },
  }
}

const create =
  (op: string): StepCalls =>
  ({ topic }, { run, cluster, after }) =>
    cluster.callController(op, describeTopic(run, after, topic))

const reassign =
  (change: (target: readonly BrokerId[], choice: Choice) => readonly BrokerId[]): StepCalls =>
  (choice, { cluster, before }) => {
    const current = newestVersion(before).metadata.partitions[choice.partition]
    const replicas = change(current === undefined ? [] : targetReplicas(current), choice)
    return cluster.callController("reassign", { partition: choice.partition, replicas })
  }

/** Steps of the model's clients and network. They only move messages, and a request between servers is built when it is sent. */
export const outsideKafka = splitWords(`Produce RetryProduce HandleProduceResponse Consume HandleConsumerFetchResponse
  LookUpLatestOffset HandleConsumerListOffsetsResponse ValidatePosition HandleConsumerOffsetsForLeaderEpochResponse
  RequestMetadata HandleMetadataResponse RequestTimesOut ConnectionTimesOut CutLink HealLink RetryFetch RetryAlterPartition`)

/** The calls for each action. */
export const stepCalls: Readonly<Record<string, StepCalls>> = {
  CommitMetadata: (_, { run }) => run.commit(),
  ChangeController: changeController,
  ReadMetadata: read("readMetadata"),
  LoadSnapshot: read("loadSnapshot"),

  RegisterBroker: register,
  RegisterBeforeFencing: register,
  RegisterAgain: registerAgain,
  LearnRegistration: onBroker("learnEpoch"),
  UnregisterBroker: onController("unregister"),
  SendHeartbeat: sendHeartbeat,
  ExpireSession: expireSession,
  ExpireLostSession: expireSession,

  AddBroker: start,
  RestartBroker: start,
  RestartBrokerWithoutTail: startAfter("loseTails"),
  RestartBrokerWithoutDisk: startAfter("replaceDisks"),
  ShutDownBroker: onBroker("beginShutdown"),
  StopWithoutController: closeLogs("shutDown"),
  CrashBroker: closeLogs("crash"),
  RemoveBroker: closeLogs("crash"),

  CheckpointHighWatermarks: onBroker("checkpointHighWatermarks"),
  DeleteOldRecord: onBroker("deleteOldestSegment"),
  DeleteRecords: onBroker("deleteRecords"),
  FailDisk: closeLogs("failDisk"),
  ReportOfflineReplicas: onController("heartbeat", { reportsDisks: true }),
  AssignReplicasToDirs: onController("assignDirectories"),

  HandleFetch: deliveries.handleFetch,
  HandleFetchResponse: deliveries.handleFetchResponse,
  HandleListOffsets: deliveries.handleListOffsets,
  HandleListOffsetsResponse: deliveries.handleListOffsetsResponse,
  ShrinkIsr: shrinkIsr,
  ShrinkIsrJointly: shrinkIsr,
  ShrinkIsrOfSlowFollower: shrinkIsr,
  HandleAlterPartition: deliveries.handleAlterPartition,
  HandleAlterPartitionResponse: deliveries.handleAlterPartitionResponse,

  HandleProduce: deliveries.handleProduce,
  HandleMetadata: deliveries.handleMetadata,
  HandleConsumerFetch: deliveries.handleConsumerFetch,
  HandleConsumerListOffsets: deliveries.handleConsumerListOffsets,
  HandleConsumerOffsetsForLeaderEpoch: deliveries.handleEpochEndRequest,

  CreateTopic: create("createTopic"),
  CreateMissingTopic: create("createTopic"),
  ExpandTopic: create("createPartitions"),
  DeleteTopic: onController("deleteTopic"),
  AlterMinInsyncReplicas: ({ topic, minInsyncReplicas }, { cluster }) =>
    cluster.callController("alterConfigs", { topic, settings: { "min.insync.replicas": minInsyncReplicas } }),
  ElectPreferredLeader: onController("electLeader", { type: "PREFERRED" }),
  ElectUncleanLeader: onController("electLeader", { type: "UNCLEAN" }),
  ElectPeriodically: onController("electPeriodically"),
  RebalanceLeader: onController("electPeriodically"),
  ReassignPartition: reassign((_, { replicas }) => replicas),
  ReassignReplica: reassign((target, { from, to }) => target.map((broker) => (broker === from ? to : broker))),
  ReverseReplicas: reassign((target) => target.toReversed()),
  RemoveReplica: reassign((target, { broker }) => target.filter((other) => other !== broker)),
  CancelReassignment: onController("reassign"),

  ...Object.fromEntries(outsideKafka.map((action) => [action, () => undefined])),
}

const olderFollowers = "Only followers of older releases ask where an epoch ends"
const severalSteps = "It stands for several crashes or cuts at once, and each of those is compared"
const secondProcess = "It needs two processes with one broker id"

/** Actions of brokers and controller that these classes cannot take, each with the reason. */
export const actionsWithoutCalls: Readonly<Record<string, string>> = {
  HandleOffsetsForLeaderEpoch: olderFollowers,
  HandleOffsetsForLeaderEpochResponse: olderFollowers,
  TruncateDiverged: "Only followers of 2.7 and 2.8 put off a truncation",
  StartSecondBroker: secondProcess,
  LeaveReplacedBroker: secondProcess,
  FailSite: severalSteps,
  CutSite: severalSteps,
  HealSite: severalSteps,
  DelayChannel: "It only switches off `prompt`, which the comparison does for all channels",
}
