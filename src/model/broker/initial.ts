/**
 * The state of brokers and clients at a cold start, and the replica assignment of the topics that exist then. Both
 * modes build their initial state from it.
 */
import { emptyChannels } from "../network/channels.ts"
import { allLinks, linkName } from "../network/state.ts"
import { newBroker } from "./actions/brokers/lifecycle.ts"
import { type Kafka, topicConfig } from "./config.ts"
import { alternateRacks, assignOverRacks, stripeEachAlone, stripeOverRacks } from "./decisions/rack-assignment.ts"
import { assignReplicas, assignWithRepetition } from "./decisions/replica-assignment.ts"
import type { KafkaHistory } from "./history.ts"
import { brokerProcess, clientProcess, replicaName } from "./names.ts"
import { listPartitionNames, type NumberedTopic, pickPartitionIds } from "./partition-ids.ts"
import type { BrokerId, DataPlane, KafkaClientState, TopicName } from "./state.ts"

/** How the engine splits the state of brokers and clients into components. */
export const dataPlaneComponents = {
  brokers: "eachField",
  metadata: "each",
  replicas: "eachField",
  checkpoints: "each",
  clients: "eachField",
  fetchChannels: "each",
  clientChannels: "each",
  counters: "each",
} as const

/** The data plane without the network, the budgets and the history. */
export type ColdDataPlane = Pick<DataPlane, keyof typeof dataPlaneComponents>

/** The function that assigns the partitions of a topic to brokers. */
export function assignmentFunction({ behaviour, stripesReplicas }: Kafka): typeof assignReplicas {
  const { replicaAssignment, racks } = behaviour
  if (replicaAssignment === "withRepetition") return assignWithRepetition
  if (racks === undefined) return assignReplicas
  return (...rest) => (stripesReplicas ? stripingOf(behaviour) : assignOverRacks)(racks, ...rest)
}

/** KRaft's assignment over racks. `racksAdvanceTogether` selects the slightly different one with which older runs were stored. */
export const stripingOf = ({ racksAdvanceTogether }: Kafka["behaviour"]): typeof stripeOverRacks =>
  racksAdvanceTogether ? stripeEachAlone : stripeOverRacks

/** Internal topics come last, so that they move no other topic. */
const listExistingTopics = (kafka: Kafka) =>
  [...new Set([...kafka.userTopics, ...kafka.topics])].filter((topic) => topicConfig(kafka, topic).exists)

interface InitialTopic extends NumberedTopic {
  readonly topic: TopicName
  readonly topicId: number
  readonly settings: { readonly minInsyncReplicas: number; readonly uncleanElection?: false }
  readonly assignment: readonly (readonly BrokerId[])[]
}

/**
 * The topics that exist at the start, with the replicas of each partition. Unless a topic has a `startIndex`, it begins one
 * broker after the topic before it. With racks, the assignment counts in the `order` that alternates between them, so the index
 * is translated to that order.
 */
export function initialTopics(kafka: Kafka): readonly InitialTopic[] {
  const brokers = kafka.initialBrokers
  const { racks } = kafka.behaviour
  const order = racks === undefined ? brokers : alternateRacks(racks, brokers)
  return listExistingTopics(kafka).map((topic, index) => {
    const {
      partitions,
      replicationFactor,
      replicas,
      minInsyncReplicas,
      uncleanElection,
      startIndex: begin,
      replicaShift,
    } = topicConfig(kafka, topic)
    const startIndex = order.indexOf(brokers[(begin ?? index) % brokers.length] as BrokerId)
    const start = { startIndex, shift: replicaShift ?? startIndex, firstPartition: 0 }
    const assignment = replicas ?? assignmentFunction(kafka)(brokers, partitions, replicationFactor, start)
    const settings = { minInsyncReplicas, ...(uncleanElection === false && { uncleanElection }) }
    return { topic, topicId: index + 1, settings, assignment, ...pickPartitionIds(topicConfig(kafka, topic)) }
  })
}

/** A client that has just been started. */
export const newClient: KafkaClientState = {
  metadata: null,
  stale: false,
  outstanding: { producer: null, consumer: null },
  pipeline: { batches: [], requests: [] },
  numbering: { epoch: 0, partitions: {} },
  positions: {},
  lastEpochs: {},
  preferred: {},
}

/** Consumers have read the partitions that exist at the start before, so they have a position there. */
const firstPositions = (kafka: Kafka): KafkaClientState["positions"] =>
  Object.fromEntries(
    initialTopics(kafka).flatMap((one) => listPartitionNames(one.topic, one).map((partition) => [partition, 0])),
  )

/** What brokers and clients are when all of them have just been started. */
export function newColdDataPlane(kafka: Kafka): ColdDataPlane {
  const { brokers, initialBrokers, clients, partitions } = kafka
  const byBroker = <T>(value: (broker: BrokerId) => T): Record<BrokerId, T> =>
    Object.fromEntries(brokers.map((broker) => [broker, value(broker)]))
  const processes = brokers.map(brokerProcess)
  const toClients = clients.flatMap((client) =>
    processes.flatMap((process) => [
      linkName(process, clientProcess(client)),
      linkName(clientProcess(client), process),
    ]),
  )
  const positions = kafka.behaviour.offsetReset === "latest" ? firstPositions(kafka) : {}
  return {
    brokers: byBroker((broker) => ({ ...newBroker(), status: initialBrokers.includes(broker) ? "up" : "absent" })),
    metadata: byBroker(() => ({ controller: null, brokers: [], partitions: {} })),
    replicas: Object.fromEntries(
      brokers.flatMap((broker) => partitions.map((partition) => [replicaName(broker, partition), null])),
    ),
    checkpoints: byBroker(() => ({})),
    clients: Object.fromEntries(clients.map((client) => [clientProcess(client), { ...newClient, positions }])),
    fetchChannels: emptyChannels(allLinks(processes)),
    clientChannels: emptyChannels(toClients),
    counters: { topicIds: listExistingTopics(kafka).length, records: 0 },
  }
}

/** Before anything has happened. */
export const noKafkaHistory: KafkaHistory = {
  acknowledged: {},
  consumed: {},
  lastRead: {},
  unnoticed: [],
  latestOffsets: {},
  thinAcknowledgements: [],
  misdirected: [],
  origins: {},
  deletedBelow: {},
  atRisk: {},
  lostEpochs: {},
  rewritten: [],
  lossy: [],
  reassigned: {},
  deletedTopicIds: [],
}
