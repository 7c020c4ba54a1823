import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import type { FaultableServers } from "../faults.ts"

/** The leader of each partition, once every broker knows that all replicas are in sync. */
export async function waitUntilInSync(
  cluster: RealKafkaCluster,
  topic: string,
  partitions: number,
): Promise<readonly number[]> {
  const { brokers } = cluster.plan
  return waitFor(`all replicas of ${topic} to be in sync`, async () => {
    const views = await Promise.all(
      brokers.map((broker) => cluster.ask(broker, "Metadata", { topics: [{ name: topic }] })),
    )
    const seen = views.map((view) => view?.topics[0]?.partitions ?? [])
    const isHealed = seen.every(
      (view) => view.length === partitions && view.every(({ isrNodes }) => isrNodes.length === brokers.length),
    )
    return (
      isHealed &&
      (seen[0] ?? []).toSorted((a, b) => a.partitionIndex - b.partitionIndex).map(({ leaderId }) => leaderId)
    )
  })
}

async function fetchLeader(cluster: RealKafkaCluster, topic: string): Promise<number | undefined> {
  const metadata = await cluster.ask(cluster.plan.brokers[0] ?? 0, "Metadata", { topics: [{ name: topic }] })
  return metadata?.topics[0]?.partitions.find(({ partitionIndex }) => partitionIndex === 0)?.leaderId
}

/** The roles that servers have for a partition. The coordinator is that of all transactions. */
export function createFaultTarget(cluster: RealKafkaCluster, leader: number | undefined): FaultableServers {
  return {
    processes: cluster.processes,
    restart: (server) => cluster.restart(Number(server)),
    serverWith: async (role) => {
      const { brokers } = cluster.plan
      const controller = await cluster.controller()
      const coordinator = await fetchLeader(cluster, "__transaction_state")
      const followers = brokers.filter((broker) => broker !== leader && broker !== controller)
      const server = { leader, controller, coordinator, follower: followers[0] }[role]
      return server === undefined || server < 0 ? undefined : `${server}`
    },
  }
}
