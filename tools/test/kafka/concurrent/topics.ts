// Creates the topics of the concurrent phase, reads their settings for the checker, and checks their recovery after a
// fault.

import type { RecordedOutcome } from "../../../wire/recorder/history.ts"
import { splitPartitionName, type TopicPartitionName } from "../../../wire/recorder/kafka/calls/call.ts"
import { createTopic, metadata, type TopicLeaders, topicSettings } from "../../../wire/recorder/kafka/calls/topics.ts"
import type { KafkaRouter } from "../../../wire/recorder/kafka/router.ts"
import type { PhaseDeadline } from "../../concurrent/deadline.ts"
import type { TestedBrokers } from "../brokers.ts"
import type { TopicTemplate } from "../constraints/constraints.ts"
import type { WorkloadPartitions } from "./workload/clients.ts"

const partitionCount = 4

/** With these errors a server refuses our settings, and may accept a topic with its own. */
const refusals = ["INVALID_CONFIG", "INVALID_REPLICATION_FACTOR", "INVALID_REQUEST", "POLICY_VIOLATION"]

export interface WorkloadTopics {
  readonly partitions: WorkloadPartitions
  /** How many replicas each partition had in sync at the start. */
  readonly inSync: ReadonlyMap<TopicPartitionName, number>
  /** For the header of the history. A setting that the server does not show is absent. */
  readonly config: {
    readonly replicationFactor: number
    readonly minInsyncReplicas?: number
    readonly uncleanElection?: boolean
  }
}

/** Makes one topic, or several if the server gives each too few partitions. */
export async function createTopics(
  brokers: TestedBrokers,
  router: KafkaRouter,
  deadline: PhaseDeadline,
): Promise<WorkloadTopics> {
  const inSync = new Map<TopicPartitionName, number>()
  let config: WorkloadTopics["config"] = { replicationFactor: 1 }
  while (inSync.size < partitionCount) {
    // The link only supplies an unused name. Without CreateTopics, the Metadata request below creates the topic.
    const { topic } = brokers.newLink()
    brokers.created.topics.add(topic)
    const canCreate = brokers.offer.versions.CreateTopics !== undefined
    if (canCreate) await create(router, topic, brokers.constraints.form, deadline)
    const { partitions } = await deadline.retry(
      `the leaders of ${topic}`,
      async (): Promise<RecordedOutcome<TopicLeaders["topics"][number]>> => {
        const response = await router.client.send(router.anyBroker(), metadata([topic], !canCreate))
        if (response.type !== "ok") return response
        const seen = response.topics.find(
          (one) => one.partitions.length > 0 && one.partitions.every(({ leader }) => leader >= 0),
        )
        return seen === undefined ? { type: "fail", error: "LEADER_NOT_AVAILABLE" } : { type: "ok", ...seen }
      },
    )
    for (const [index, { isr }] of partitions
      .toSorted((a, b) => a.partition - b.partition)
      .slice(0, partitionCount - inSync.size)
      .entries())
      inSync.set(`${topic}-${index}`, isr.length)
    config = { replicationFactor: partitions[0]?.replicas.length ?? 1, ...(await readTopicSettings(router, topic)) }
  }
  return { partitions: [...inSync.keys()] as unknown as WorkloadPartitions, inSync, config }
}

/**
 * Creates a topic, at first with settings that keep every record. Each time the server rejects the settings, the next
 * attempt asks for less. With ZooKeeper, only the controller creates topics. So each try goes to the next broker.
 */
async function create(router: KafkaRouter, topic: string, form: TopicTemplate, deadline: PhaseDeadline): Promise<void> {
  const durable = {
    "min.insync.replicas": `${Math.min(2, form.replicationFactor)}`,
    "unclean.leader.election.enable": "false",
    "cleanup.policy": "delete",
    "retention.ms": "86400000",
    "retention.bytes": "-1",
  }
  const partitions = Math.max(form.partitions ?? 0, partitionCount)
  const attempts = [
    createTopic(topic, partitions, { ...form, configs: { ...durable, ...form.configs } }),
    createTopic(topic, partitions, form),
    createTopic(topic, form.partitions ?? 2, form),
  ]
  await deadline.retry(`the topic ${topic}`, async (): Promise<RecordedOutcome<unknown>> => {
    const response = await router.client.send(router.anyBroker(), attempts[0] ?? createTopic(topic, partitionCount))
    if (response.type === "ok" || response.error === "TOPIC_ALREADY_EXISTS") return { type: "ok" }
    if (refusals.includes(response.error ?? "")) attempts.shift()
    return response
  })
}

async function readTopicSettings(
  router: KafkaRouter,
  topic: string,
): Promise<Omit<WorkloadTopics["config"], "replicationFactor">> {
  const response = await router.atLeader(`${topic}-0`, (leader) => router.client.send(leader, topicSettings(topic)))
  if (response.type !== "ok") return {}
  const least = response.settings.get("min.insync.replicas") ?? ""
  const unclean = response.settings.get("unclean.leader.election.enable")
  return {
    ...(/^\d{1,4}$/.test(least) && { minInsyncReplicas: Number(least) }),
    ...(typeof unclean === "string" && { uncleanElection: unclean === "true" }),
  }
}

/** Whether a broker shows a leader for each partition, and as many replicas in sync as at the start. */
export async function checkRecovered(
  broker: number,
  { client }: KafkaRouter,
  { inSync }: WorkloadTopics,
): Promise<RecordedOutcome<unknown>> {
  const response = await client.send(
    broker,
    metadata([...new Set([...inSync.keys()].map((one) => splitPartitionName(one)[0]))]),
  )
  if (response.type !== "ok") return response
  for (const [name, count] of inSync) {
    const [topic, index] = splitPartitionName(name)
    const seen = response.topics
      .find((one) => one.name === topic)
      ?.partitions.find(({ partition }) => partition === index)
    if (seen === undefined) return { type: "fail", error: `it does not know ${name}` }
    if (seen.leader < 0) return { type: "fail", error: `${name} has no leader` }
    if (seen.isr.length < count)
      return { type: "fail", error: `${name} has ${seen.isr.length} of ${count} replicas in sync` }
  }
  return { type: "ok" }
}
