// Reads the controller's view of a cluster in ZooKeeper mode directly from Kafka's znodes.

import type { ZooKeeperWireSession } from "../../wire/zookeeper/session.ts"
import { type AssignedPartition, type ControllerView, sortIds } from "./quorum.ts"

type ByPartition = { readonly [partition: string]: readonly number[] }

interface TopicNode {
  readonly partitions: ByPartition
  readonly adding_replicas?: ByPartition
  readonly removing_replicas?: ByPartition
}

interface StateNode {
  readonly leader: number
  readonly leader_epoch: number
  readonly isr: readonly number[]
}

/**
 * Reads what Kafka keeps in ZooKeeper. A topic that is marked for deletion is gone for clients, so it is left out. `up`
 * has the brokers that should be registered. A string says why the cluster has not settled yet.
 */
export async function readZnodes(
  session: ZooKeeperWireSession,
  up: readonly number[],
): Promise<ControllerView | string> {
  await session.call({ f: "sync", path: "/" })
  const registered = sortIds((await readChildren(session, "/brokers/ids")).map(Number))
  // A paused broker may keep its session. The metadata of the others shows when that has ended, so without any we wait
  // here.
  const isSteady = up.length > 0 ? up.every((broker) => registered.includes(broker)) : registered.length === 0
  if (!isSteady) return `ZooKeeper has the brokers [${registered}], and [${up}] are up`
  const controller = (await readJson<{ readonly brokerid: number }>(session, "/controller"))?.brokerid
  if (controller === undefined && up.length > 0) return "no broker is the controller"

  const marked = await readChildren(session, "/admin/delete_topics")
  const names = await readChildren(session, "/brokers/topics")
  const all = await Promise.all(names.map(async (name) => [name, await readPartitions(session, name)] as const))
  const isUp = (broker: number): boolean => up.includes(broker)
  const unfinished = all.flatMap(([name, partitions]) => {
    if (marked.includes(name))
      return partitions.every(({ replicas }) => replicas.every(isUp)) ? [`${name} is not deleted`] : []
    const isNew = partitions.some(({ epoch, replicas }) => epoch < 0 && replicas.some(isUp))
    return isNew ? [`${name} has a partition that never had a leader`] : []
  })
  const topics = new Map(all.filter(([name]) => !marked.includes(name)))
  return { topics, unfinished, ...(controller !== undefined && { controller }) }
}

async function readPartitions(session: ZooKeeperWireSession, name: string): Promise<readonly AssignedPartition[]> {
  const topic = await readJson<TopicNode>(session, `/brokers/topics/${name}`)
  const read = async ([index, replicas]: [string, readonly number[]]): Promise<AssignedPartition> => {
    const state = await readJson<StateNode>(session, `/brokers/topics/${name}/partitions/${index}/state`)
    return {
      leader: state === undefined || state.leader < 0 ? null : state.leader,
      epoch: state?.leader_epoch ?? -1,
      isr: sortIds(state?.isr ?? []),
      replicas,
      adding: sortIds(topic?.adding_replicas?.[index] ?? []),
      removing: sortIds(topic?.removing_replicas?.[index] ?? []),
      elr: [],
    }
  }
  return Promise.all(Object.entries(topic?.partitions ?? {}).map(read))
}

async function readJson<Node>(session: ZooKeeperWireSession, path: string): Promise<Node | undefined> {
  const { value } = await session.call({ f: "get", path })
  return typeof value === "string" && value !== "" ? JSON.parse(value) : undefined
}

async function readChildren(session: ZooKeeperWireSession, path: string): Promise<readonly string[]> {
  const response = await session.call({ f: "children", path })
  return response.error === undefined ? (response.children as readonly string[]) : []
}
