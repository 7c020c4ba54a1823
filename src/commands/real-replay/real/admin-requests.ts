import type { AdminRequest, AdminTopicSettings } from "../../../model/broker/requests.ts"
import type { RealKafkaCluster } from "../../../real-servers/kafka-cluster.ts"
import { usesZooKeeper } from "../../../real-servers/kafka-settings.ts"
import { errorCode, errorName } from "../../../wire/kafka/errors.ts"
import { ask, resourceTypes, responseTimeoutMs } from "./ask.ts"
import { InconclusiveRoundError } from "./errors.ts"
import { forwardMs } from "./settings.ts"
import type { TopicViews } from "./snapshot.ts"

export type TopicResponse = readonly [topic: string, error: string]

/** The broker that takes the requests, and the topics as they were last seen. */
export interface AdminTarget {
  readonly kafka: RealKafkaCluster
  readonly broker: number
  readonly topics: TopicViews
}

type Named<Is extends AdminRequest["is"] = AdminRequest["is"]> = AdminRequest & {
  readonly is: Is
  readonly name: string
}

type Election = Named<"elect-preferred" | "elect-unclean">

/** The error codes by topic. Undefined if no response came. */
type Codes = readonly { readonly name: string | null; readonly errorCode: number }[] | undefined

/** Sends one request of Kafka for each kind, one after the other. */
export async function administer(admin: AdminTarget, requests: readonly Named[]): Promise<readonly TopicResponse[]> {
  const all = <Is extends AdminRequest["is"]>(...kinds: readonly Is[]): readonly Named<Is>[] =>
    requests.filter((request): request is Named<Is> => kinds.some((is) => is === request.is))
  const responses = [
    ...(await sendBatch(admin, create, all("create"))),
    ...(await sendBatch(admin, remove, all("delete"))),
    ...(await sendBatch(admin, addPartitions, all("add-partition"))),
    ...(await sendBatch(admin, configure, all("configure"))),
    ...(await sendBatch(admin, reassign, all("reassign", "cancel"))),
  ]
  return [...responses, ...(await electOneByOne(admin, all("elect-preferred", "elect-unclean")))]
}

/** An election can make the controller throw, which fails its whole batch. With KRaft, it also fails other open requests. */
async function electOneByOne(admin: AdminTarget, elections: readonly Election[]): Promise<readonly TopicResponse[]> {
  const alone = (election: Election): Promise<readonly TopicResponse[]> => sendBatch(admin, elect, [election])
  if (usesZooKeeper(admin.kafka.plan)) return (await Promise.all(elections.map(alone))).flat()
  const responses: TopicResponse[] = []
  for (const election of elections) responses.push(...(await alone(election)))
  return responses
}

async function sendBatch<One extends { readonly name: string }>(
  admin: AdminTarget,
  send: (admin: AdminTarget, batch: readonly [One, ...One[]]) => Promise<Codes>,
  [first, ...others]: readonly One[],
): Promise<readonly TopicResponse[]> {
  if (first === undefined) return []
  const began = performance.now()
  const codes = await send(admin, [first, ...others])
  if (!usesZooKeeper(admin.kafka.plan) && performance.now() - began > forwardMs)
    throw new InconclusiveRoundError(
      "disturbed",
      "a request took so long that the controller may have received it twice.",
    )
  return [first, ...others].map(({ name }) => {
    const code = codes?.find((one) => one.name === name)?.errorCode
    if (code === undefined)
      throw new InconclusiveRoundError("disturbed", `broker ${admin.broker} did not respond to a request for ${name}.`)
    return [name, errorName(code)]
  })
}

/** With ZooKeeper, some responses wait for leaders that may never come. `resolveEarlyTimeouts` makes up for the short wait. */
const timeoutOf = ({ plan }: RealKafkaCluster): number => (usesZooKeeper(plan) ? 1000 : responseTimeoutMs)

function configsOf({
  minInsyncReplicas,
  uncleanElection,
}: Partial<AdminTopicSettings>): readonly { name: string; value: string }[] {
  const settings = { "min.insync.replicas": minInsyncReplicas, "unclean.leader.election.enable": uncleanElection }
  return Object.entries(settings).flatMap(([name, value]) => (value === undefined ? [] : [{ name, value: `${value}` }]))
}

async function create({ kafka, broker }: AdminTarget, batch: readonly Named<"create">[]): Promise<Codes> {
  const topics = batch.map(({ name, assignment, ...settings }) => ({
    name,
    numPartitions: -1,
    replicationFactor: -1,
    assignments: assignment.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds })),
    configs: configsOf(settings),
  }))
  return (await ask(kafka, broker, "CreateTopics", { topics, timeoutMs: timeoutOf(kafka) }))?.topics
}

async function remove({ kafka, broker }: AdminTarget, batch: readonly Named<"delete">[]): Promise<Codes> {
  const topicNames = batch.map(({ name }) => name)
  return (await ask(kafka, broker, "DeleteTopics", { topicNames, timeoutMs: timeoutOf(kafka) }))?.responses
}

async function addPartitions(
  { kafka, broker, topics: known }: AdminTarget,
  batch: readonly Named<"add-partition">[],
): Promise<Codes> {
  const topics = batch.map(({ name, replicas }) => ({
    name,
    count: (known.get(name)?.length ?? 1) + 1,
    assignments: replicas === undefined ? null : [{ brokerIds: replicas }],
  }))
  return (await ask(kafka, broker, "CreatePartitions", { topics, timeoutMs: timeoutOf(kafka) }))?.results
}

async function configure({ kafka, broker }: AdminTarget, batch: readonly Named<"configure">[]): Promise<Codes> {
  const resources = batch.map((one) => ({
    resourceType: resourceTypes.topic,
    resourceName: one.name,
    configs: configsOf(one),
  }))
  const response = await ask(kafka, broker, "IncrementalAlterConfigs", { resources })
  return response?.responses.map(({ resourceName, errorCode }) => ({ name: resourceName, errorCode }))
}

async function reassign(
  { kafka, broker }: AdminTarget,
  batch: readonly Named<"reassign" | "cancel">[],
): Promise<Codes> {
  const topics = batch.map((one) => ({
    name: one.name,
    partitions: [{ partitionIndex: one.partition ?? 0, replicas: "replicas" in one ? one.replicas : null }],
  }))
  const response = await ask(kafka, broker, "AlterPartitionReassignments", { topics })
  if (response?.errorCode) return batch.map(({ name }) => ({ name, errorCode: response.errorCode }))
  return response?.responses.flatMap(({ name, partitions }) => partitions.map(({ errorCode }) => ({ name, errorCode })))
}

/** A short timeout for an election that may never get a response. */
const hangingElectionMs = 5000

async function elect(
  { kafka, broker, topics }: AdminTarget,
  [{ is, name, partition = 0 }]: readonly [Election, ...unknown[]],
): Promise<Codes> {
  // With ZooKeeper, the controller never answers for a partition that never had a leader.
  const mayHang = topics.get(name)?.[partition]?.epoch === -1
  const request = {
    electionType: is === "elect-unclean" ? 1 : 0,
    topicPartitions: [{ topic: name, partitions: [partition] }],
    timeoutMs: timeoutOf(kafka),
  }
  const response = await ask(kafka, broker, "ElectLeaders", request, mayHang ? hangingElectionMs : responseTimeoutMs)
  if (response === undefined) return mayHang ? [{ name, errorCode: errorCode("REQUEST_TIMED_OUT") }] : undefined
  return [{ name, errorCode: response.replicaElectionResults[0]?.partitionResult[0]?.errorCode ?? response.errorCode }]
}
