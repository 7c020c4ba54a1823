import type { Outcome } from "../../../../wire/recorder/history.ts"
import { type Partition, split } from "../../../../wire/recorder/kafka/calls/call.ts"
import { createTopic, type Leaders, metadata, topicSettings } from "../../../../wire/recorder/kafka/calls/topics.ts"
import type { Router } from "../../../../wire/recorder/kafka/router.ts"
import type { Brokers } from "../../kafka/brokers.ts"
import type { TopicForm } from "../../kafka/terms/terms.ts"
import type { Deadline } from "../deadline.ts"
import type { Partitions } from "./workload/clients.ts"

const needed = 4

/** With these errors a server refuses our settings, and may accept a topic with its own. */
const refusals = ["INVALID_CONFIG", "INVALID_REPLICATION_FACTOR", "INVALID_REQUEST", "POLICY_VIOLATION"]

export interface Topics {
  readonly partitions: Partitions
  /** How many replicas each partition had in sync at the start. */
  readonly inSync: ReadonlyMap<Partition, number>
  /** For the header of the history. A setting that the server does not show is absent. */
  readonly config: {
    readonly replicationFactor: number
    readonly minInsyncReplicas?: number
    readonly uncleanElection?: boolean
  }
}

/** Makes one topic, or several if the server gives each too few partitions. */
export async function createTopics(brokers: Brokers, router: Router, deadline: Deadline): Promise<Topics> {
  const inSync = new Map<Partition, number>()
  let config: Topics["config"] = { replicationFactor: 1 }
  while (inSync.size < needed) {
    const { topic } = brokers.newLink()
    brokers.created.topics.add(topic)
    const canCreate = brokers.offer.versions.CreateTopics !== undefined
    if (canCreate) await create(router, topic, brokers.terms.form, deadline)
    const { partitions } = await deadline.insist(
      `the leaders of ${topic}`,
      async (): Promise<Outcome<Leaders["topics"][number]>> => {
        const answer = await router.client.send(router.anyBroker(), metadata([topic], !canCreate))
        if (answer.type !== "ok") return answer
        const seen = answer.topics.find(
          (one) => one.partitions.length > 0 && one.partitions.every(({ leader }) => leader >= 0),
        )
        return seen === undefined ? { type: "fail", error: "LEADER_NOT_AVAILABLE" } : { type: "ok", ...seen }
      },
    )
    for (const [index, { isr }] of partitions
      .toSorted((a, b) => a.partition - b.partition)
      .slice(0, needed - inSync.size)
      .entries())
      inSync.set(`${topic}-${index}`, isr.length)
    config = { replicationFactor: partitions[0]?.replicas.length ?? 1, ...(await settingsOf(router, topic)) }
  }
  return { partitions: [...inSync.keys()] as unknown as Partitions, inSync, config }
}

/** With ZooKeeper, only the controller creates topics. So each try goes to the next broker. */
async function create(router: Router, topic: string, form: TopicForm, deadline: Deadline): Promise<void> {
  const durable = {
    "min.insync.replicas": `${Math.min(2, form.replicationFactor)}`,
    "unclean.leader.election.enable": "false",
    "cleanup.policy": "delete",
    "retention.ms": "86400000",
    "retention.bytes": "-1",
  }
  const partitions = Math.max(form.partitions ?? 0, needed)
  const wishes = [
    createTopic(topic, partitions, { ...form, configs: { ...durable, ...form.configs } }),
    createTopic(topic, partitions, form),
    createTopic(topic, form.partitions ?? 2, form),
  ]
  await deadline.insist(`the topic ${topic}`, async (): Promise<Outcome<unknown>> => {
    const answer = await router.client.send(router.anyBroker(), wishes[0] ?? createTopic(topic, needed))
    if (answer.type === "ok" || answer.error === "TOPIC_ALREADY_EXISTS") return { type: "ok" }
    if (refusals.includes(answer.error ?? "")) wishes.shift()
    return answer
  })
}

async function settingsOf(router: Router, topic: string): Promise<Omit<Topics["config"], "replicationFactor">> {
  const answer = await router.atLeader(`${topic}-0`, (leader) => router.client.send(leader, topicSettings(topic)))
  if (answer.type !== "ok") return {}
  const least = answer.settings.get("min.insync.replicas") ?? ""
  const unclean = answer.settings.get("unclean.leader.election.enable")
  return {
    ...(/^\d{1,4}$/.test(least) && { minInsyncReplicas: Number(least) }),
    ...(typeof unclean === "string" && { uncleanElection: unclean === "true" }),
  }
}

/** Whether a broker shows a leader for each partition, and as many replicas in sync as at the start. */
export async function isWholeAt(broker: number, { client }: Router, { inSync }: Topics): Promise<Outcome<unknown>> {
  const answer = await client.send(broker, metadata([...new Set([...inSync.keys()].map((one) => split(one)[0]))]))
  if (answer.type !== "ok") return answer
  for (const [name, count] of inSync) {
    const [topic, index] = split(name)
    const seen = answer.topics
      .find((one) => one.name === topic)
      ?.partitions.find(({ partition }) => partition === index)
    if (seen === undefined) return { type: "fail", error: `it does not know ${name}` }
    if (seen.leader < 0) return { type: "fail", error: `${name} has no leader` }
    if (seen.isr.length < count)
      return { type: "fail", error: `${name} has ${seen.isr.length} of ${count} replicas in sync` }
  }
  return { type: "ok" }
}
