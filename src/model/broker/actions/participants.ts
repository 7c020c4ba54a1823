/**
 * The parameters of actions, such as a broker and a partition, and the lists of all their combinations. An action
 * offers such a list as its `choices`, and its guard decides which of them are possible in a state.
 */
import type { Kafka } from "../config.ts"
import type { BrokerId, PartitionName } from "../state.ts"

/** A broker, and a partition that it may host. */
export interface BrokerAndPartition {
  readonly broker: BrokerId
  readonly partition: PartitionName
}

/** A broker, and the broker whose controller it exchanges messages with. They may be the same. */
export interface BrokerAndController {
  readonly broker: BrokerId
  readonly controller: BrokerId
}

export interface BrokerAndClient {
  readonly broker: BrokerId
  readonly client: number
}

export interface ClientAndPartition {
  readonly client: number
  readonly partition: PartitionName
}

export const brokersAndPartitions = ({ brokers, partitions }: Kafka): BrokerAndPartition[] =>
  brokers.flatMap((broker) => partitions.map((partition) => ({ broker, partition })))

export const brokersAndControllers = ({ brokers }: Kafka): BrokerAndController[] =>
  brokers.flatMap((broker) => brokers.map((controller) => ({ broker, controller })))

export const brokersAndClients = ({ brokers, clients }: Kafka): BrokerAndClient[] =>
  brokers.flatMap((broker) => clients.map((client) => ({ broker, client })))

export const clientsAndPartitions = ({ clients, userPartitions }: Kafka): ClientAndPartition[] =>
  clients.flatMap((client) => userPartitions.map((partition) => ({ client, partition })))
