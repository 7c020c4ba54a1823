/**
 * Decides which partitions and which client the timeline of a counterexample shows. `where` has the details that the
 * violated property has reported, such as a partition, a replica or a client.
 */
import type { Where } from "../../../engine/index.ts"
import { clientProcess, topicOf } from "../names.ts"
import type { BrokerId, DataPlane, PartitionName } from "../state.ts"

export const brokerIds = ({ brokers }: Pick<DataPlane, "brokers">): readonly BrokerId[] =>
  Object.keys(brokers).map(Number)

/** The partitions that a timeline covers: those that the violated property is about, or else all. */
export function findShownPartitions({ replicas }: Pick<DataPlane, "replicas">, where: Where): readonly PartitionName[] {
  const { partition, topic } = normalizeWhere(where)
  if (typeof partition === "string") return [partition]
  const all = [...new Set(Object.keys(replicas).map((name) => name.slice(name.indexOf("/") + 1)))]
  return all.filter((one) => topic === undefined || topicOf(one) === topic)
}

/** The process of the Kafka client that the violated property is about. A property of ZooKeeper can name a broker as its client. */
export function findShownClient(where: Where): string | undefined {
  const client = Number(normalizeWhere(where).client)
  return Number.isNaN(client) ? undefined : clientProcess(client)
}

/** `where` with a client as its number, and a replica as its broker and its partition. */
export function normalizeWhere(where: Where): Where {
  const [broker, partition] = typeof where.replica === "string" ? where.replica.split("/") : []
  const client = typeof where.client === "string" ? where.client.replace(/^client/, "") : where.client
  return { broker, partition, ...where, client }
}
