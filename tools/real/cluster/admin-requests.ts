import type { AdminRequest, AdminTopicSettings } from "../../../src/model/broker/requests.ts"
import { AdminClient, type TopicResults, type TopicSettings } from "../../real-servers/admin-client.ts"
import type { RealKafkaCluster } from "../../real-servers/kafka-cluster.ts"
import { usesZooKeeper } from "../../real-servers/kafka-settings.ts"
import { errorCode, errorName } from "../../wire/kafka/errors.ts"
import { adminAt, ask, responseTimeoutMs } from "./ask.ts"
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

/**
 * Sends the admin requests of one round, and returns the error name for each topic. Requests of the same type share one
 * Kafka request. None is retried, because the first response is compared with the model.
 */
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

/**
 * An election can make the controller throw, which fails its whole batch. With KRaft, it also fails other open
 * requests.
 */
async function electOneByOne(admin: AdminTarget, elections: readonly Election[]): Promise<readonly TopicResponse[]> {
  const alone = (election: Election): Promise<readonly TopicResponse[]> => sendBatch(admin, elect, [election])
  if (usesZooKeeper(admin.kafka.plan)) return (await Promise.all(elections.map(alone))).flat()
  const responses: TopicResponse[] = []
  for (const election of elections) responses.push(...(await alone(election)))
  return responses
}

async function sendBatch<One extends { readonly name: string }>(
  admin: AdminTarget,
  send: (admin: AdminTarget, batch: readonly [One, ...One[]]) => Promise<TopicResults>,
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

/**
 * With ZooKeeper, a broker delays some responses until the partitions have leaders, which may never happen, so the
 * timeout is short. A request can then time out although it succeeds. `resolveEarlyTimeouts` changes such a response to
 * `NONE` if the settled cluster shows the request's result.
 */
const timeoutOf = ({ plan }: RealKafkaCluster): number => (usesZooKeeper(plan) ? 1000 : responseTimeoutMs)

const settingsOf = ({ minInsyncReplicas, uncleanElection }: Partial<AdminTopicSettings>): TopicSettings => ({
  "min.insync.replicas": minInsyncReplicas,
  "unclean.leader.election.enable": uncleanElection,
})

const clientOf = ({ kafka, broker }: AdminTarget): AdminClient => adminAt(kafka, broker, timeoutOf(kafka))

const create = (admin: AdminTarget, batch: readonly Named<"create">[]): Promise<TopicResults> =>
  clientOf(admin).createTopics(batch.map((one) => ({ ...one, settings: settingsOf(one) })))

const remove = (admin: AdminTarget, batch: readonly Named<"delete">[]): Promise<TopicResults> =>
  clientOf(admin).deleteTopics(batch.map(({ name }) => name))

const addPartitions = (admin: AdminTarget, batch: readonly Named<"add-partition">[]): Promise<TopicResults> =>
  clientOf(admin).createPartitions(
    batch.map(({ name, replicas }) => ({
      name,
      count: (admin.topics.get(name)?.length ?? 1) + 1,
      assignments: replicas === undefined ? null : [{ brokerIds: replicas }],
    })),
  )

const configure = (admin: AdminTarget, batch: readonly Named<"configure">[]): Promise<TopicResults> =>
  clientOf(admin).alterTopicConfigs(batch.map((one) => ({ name: one.name, settings: settingsOf(one) })))

const reassign = (
  { kafka, broker }: AdminTarget,
  batch: readonly Named<"reassign" | "cancel">[],
): Promise<TopicResults> =>
  adminAt(kafka, broker).reassign(
    batch.map((one) => ({
      topic: one.name,
      index: one.partition ?? 0,
      replicas: "replicas" in one ? one.replicas : null,
    })),
  )

/** A short timeout for an election that may never get a response. */
const hangingElectionMs = 5000

async function elect(
  { kafka, broker, topics }: AdminTarget,
  [{ is, name, partition = 0 }]: readonly [Election, ...unknown[]],
): Promise<TopicResults> {
  // With ZooKeeper, the controller never responds for a partition that never had a leader.
  const mayHang = topics.get(name)?.[partition]?.epoch === -1
  const clientTimeoutMs = mayHang ? hangingElectionMs : responseTimeoutMs
  const client = new AdminClient((api, request) => ask(kafka, broker, api, request, clientTimeoutMs), timeoutOf(kafka))
  const type = is === "elect-unclean" ? "unclean" : "preferred"
  const response = await client.electLeaders(type, [{ topic: name, index: partition }])
  if (response === undefined) return mayHang ? [{ name, errorCode: errorCode("REQUEST_TIMED_OUT") }] : undefined
  return [{ name, errorCode: response.replicaElectionResults[0]?.partitionResult[0]?.errorCode ?? response.errorCode }]
}
