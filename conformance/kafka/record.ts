import { setTimeout as sleep } from "node:timers/promises"
import { History } from "../../src/live/together/history.ts"
import { type Partition, split } from "../../src/live/together/kafka/calls/call.ts"
import { createTopic } from "../../src/live/together/kafka/calls/topics.ts"
import { KafkaClient } from "../../src/live/together/kafka/client.ts"
import { Router } from "../../src/live/together/kafka/router.ts"
import { readEverything } from "../../src/live/together/kafka/workload/final-reads.ts"
import { type Layout, layoutOf, runClients } from "../../src/live/together/kafka/workload/index.ts"
import { pick } from "../../src/live/together/random.ts"
import { type Recording, strike } from "../faults.ts"
import type { KafkaCluster } from "../servers/kafka-cluster.ts"
import { waitFor } from "../waiting.ts"
import { missingKinds } from "./operations.ts"
import { inSync, targetIn } from "./roles.ts"

async function createTopics(cluster: KafkaCluster, { client }: Router, { partitions }: Layout): Promise<void> {
  for (const [topic, count] of topicsOf(partitions))
    await waitFor("a new topic", async () => {
      // With ZooKeeper, only the controller creates topics.
      const server = (await cluster.controller()) ?? pick(cluster.plan.brokers, 0)
      const answer = await client.record(server, createTopic(topic, count))
      return answer.type === "ok" || answer.error === "TOPIC_ALREADY_EXISTS"
    })
}

/** The number of partitions of each topic. */
function topicsOf(partitions: readonly Partition[]): ReadonlyMap<string, number> {
  return new Map(partitions.map(split).map(([topic, index]) => [topic, index + 1]))
}

async function allInSync(cluster: KafkaCluster, { partitions }: Layout): Promise<void> {
  for (const [topic, count] of topicsOf(partitions)) await inSync(cluster, topic, count)
}

/** Whether the cluster has the transaction protocol of KIP-890. All producers must agree on it, or fencing can fail. */
async function offersKip890(cluster: KafkaCluster): Promise<boolean> {
  const connection = await waitFor("a connection", () => cluster.connect(pick(cluster.plan.brokers, 0)))
  connection.close()
  return connection.levelOf("transaction.version") >= 2
}

/** Lets the clients work until they have done each kind of operation, or for a minute. */
async function untilAllKinds(history: History): Promise<void> {
  for (let left = 120; left > 0 && missingKinds(history.lines).length > 0; left -= 1) await sleep(500)
}

/** Clients work on new topics while servers fail. Once all of them are back, everything is read to its end. */
export async function recordKafka(cluster: KafkaCluster, { seed, faults }: Recording): Promise<History> {
  const { brokers, release } = cluster.plan
  const layout = layoutOf(`history${seed}`)
  const hasKip890 = await offersKip890(cluster)
  const config = { minInsyncReplicas: 2, replicationFactor: 3, uncleanElection: false, reset: "earliest" }
  const history = new History("kafka", config, { release, hasKip890, seed, faults })
  const clients: KafkaClient[] = []
  const connect = (process: string): Router => {
    const client = new KafkaClient(cluster, history, process)
    clients.push(client)
    return new Router(client, brokers)
  }
  const admin = connect("admin")
  await createTopics(cluster, admin, layout)
  await allInSync(cluster, layout)

  let isOver = false
  const strikeAll = async (): Promise<void> => {
    await untilAllKinds(history)
    for (const fault of faults) {
      await strike(targetIn(cluster, layout.name), fault, history)
      await cluster.ready()
    }
    await allInSync(cluster, layout)
    await sleep(2000)
  }
  await Promise.all([
    runClients({ layout, hasKip890, connect, seed, isOver: () => isOver }),
    strikeAll().finally(() => {
      isOver = true
    }),
  ])

  await readEverything(admin, layout)
  for (const client of clients) client.close()
  return history
}
