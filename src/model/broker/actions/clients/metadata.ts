import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { connected, send } from "../../../network/channels.ts"
import { linkName, type ProcessName } from "../../../network/state.ts"
import { closeConnection, mayStillBeAcknowledged } from "../../client/connection.ts"
import { findsFollower, forgetPreferred } from "../../client/consumer.ts"
import { dropMissing } from "../../client/pipeline.ts"
import { failBatch } from "../../client/producer.ts"
import { partitionsSentTo, sendingTo, whileSendingTo } from "../../client/sending.ts"
import type { Kafka } from "../../config.ts"
import { isServing } from "../../liveness.ts"
import { brokerProcess, clientProcess } from "../../names.ts"
import type { BrokerId, DataPlane, Metadata, PartitionMetadata, PartitionName } from "../../state.ts"
import { type BrokerAndClient, brokersAndClients, clientsAndPartitions } from "../participants.ts"
import { handleRequest, handleResponse } from "./channels.ts"

/** The request that times out. The partition is there if a producer can have several. */
interface TimedOut {
  readonly client: number
  readonly partition?: PartitionName
  readonly role: "producer" | "consumer"
}

/**
 * Bootstrap and refresh: any broker answers with all brokers and the leader of every partition, as far as it knows
 * them.
 */
export function metadataActions(kafka: Kafka): Action<DataPlane>[] {
  const { clients } = kafka

  const requestMetadata = action<DataPlane, BrokerAndClient>("RequestMetadata", {
    kind: "protocol",
    cites: [
      "kafka.bootstrap",
      "kafka.stale-metadata",
      "kafka.metadata-recovery",
      "kafka.unavailable-leader",
      "kafka.unknown-follower",
    ],
    choices: brokersAndClients(kafka),
    guard(state, { broker, client: id }) {
      const name = clientProcess(id)
      const client = state.clients[name]
      if (!client || client.outstanding.producer !== null || !isServing(state, broker)) return false
      if (!knows(kafka, client.metadata, broker)) return false
      return connected(state.links, name, brokerProcess(broker)) && needsMetadata(kafka, state, name, broker)
    },
    effect(draft, { broker, client: id }) {
      const client = draft.clients[clientProcess(id)]
      if (!client) return
      client.outstanding.producer = { kind: "Metadata", broker }
      send(draft.clientChannels, clientProcess(id), brokerProcess(broker), { kind: "Metadata" })
    },
  })

  const handleMetadata = handleRequest(
    kafka,
    "HandleMetadata",
    "Metadata",
    ["kafka.bootstrap", "kafka.update-metadata", "kafka.auto-creation"],
    (draft, { broker }) => ({
      kind: "MetadataResponse",
      metadata: answerFrom(kafka, draft.metadata[broker] ?? { brokers: [], partitions: {} }),
    }),
  )

  const handleMetadataResponse = handleResponse(
    kafka,
    "HandleMetadataResponse",
    "MetadataResponse",
    [
      "kafka.bootstrap",
      "kafka.metadata-epoch",
      "kafka.last-seen-epoch",
      "kafka.client-topic-ids",
      "kafka.unlisted-leader",
    ],
    (_draft, _pair, response, client) => {
      if (client.outstanding.producer?.kind === "Metadata") client.outstanding.producer = null
      const metadata = copy(mergeMetadata(kafka, client.metadata, response.metadata))
      client.stale = false
      const unlisted = withUnlistedLeader(metadata, response.metadata)
      if (unlisted !== undefined && kafka.behaviour.unlistedLeader === "throws") {
        client.failure = { partition: unlisted, error: "NullPointerException" }
        return
      }
      forgetPreferred(client, metadata)
      client.metadata = metadata
      if (client.pipeline !== undefined) dropMissing(client, response.metadata)
      for (const partition of partitionsSentTo(client))
        if (response.metadata.partitions[partition] === undefined)
          whileSendingTo(client, partition, () => failBatch(client))
    },
  )

  const requestTimesOut = action<DataPlane, TimedOut>("RequestTimesOut", {
    kind: "protocol",
    cites: ["kafka.produce-timeout"],
    choices: [
      ...clients.flatMap((client) => (["producer", "consumer"] as const).map((role) => ({ client, role }))),
      ...(kafka.behaviour.produceRequests > 1 ? clientsAndPartitions(kafka) : []).map(
        (choice) => ({ ...choice, role: "producer" }) as const,
      ),
    ],
    guard(state, { client: id, role, partition }) {
      const name = clientProcess(id)
      const client = state.clients[name]
      const request =
        partition === undefined ? client?.outstanding[role] : client && sendingTo(client, partition).request
      if (request == null) return false
      const broker = brokerProcess(request.broker)
      if (!connected(state.links, name, broker) || !isServing(state, request.broker)) return true
      const messages =
        (state.clientChannels[linkName(name, broker)]?.length ?? 0) +
        (state.clientChannels[linkName(broker, name)]?.length ?? 0)
      return messages === 0 && !mayStillBeAcknowledged(kafka, state, request)
    },
    effect(draft, { client: id, role, partition }) {
      const name = clientProcess(id)
      const client = draft.clients[name]
      if (!client) return
      whileSendingTo(client, partition, () => {
        const request = client.outstanding[role]
        if (request === null) return
        client.outstanding[role] = null
        client.stale = true
        if (request.kind === "Fetch") delete client.preferred[request.partition]
        if (request.kind === "Produce" && client.batch !== null) closeConnection(draft, name, request.broker)
      })
    },
  })

  return [requestMetadata, handleMetadata, handleMetadataResponse, requestTimesOut]
}

/** Whether a client can ask a broker (NetworkClient.leastLoadedNode). It ignores an answer without brokers. */
const knows = ({ behaviour }: Kafka, metadata: Visible<Metadata> | null, broker: BrokerId): boolean =>
  behaviour.metadataRecovery === "rebootstrap" ||
  metadata === null ||
  metadata.brokers.length === 0 ||
  metadata.brokers.includes(broker)

/**
 * Whether a client requests metadata from a broker. It does if it has none, if a response showed that its metadata is
 * out of date, or if the broker knows a newer leader where the client knows none that it can reach. Real clients also
 * ask on a timer. Here they ask only if it helps.
 */
function needsMetadata(kafka: Kafka, state: Visible<DataPlane>, name: ProcessName, broker: BrokerId): boolean {
  const client = state.clients[name]
  if (client === undefined || client.stale || client.metadata === null) return true
  const metadata = state.metadata[broker]
  if (metadata === undefined) return false
  if (findsFollower(kafka, client, metadata)) return true
  const { partitions } = metadata
  for (const partition in partitions) {
    const [known, answer] = [client.metadata.partitions[partition], partitions[partition]]
    if (answer === undefined || leaderNamedBy(kafka, metadata, answer) === null) continue
    if (known !== undefined && !isNewer(kafka, answer, known)) continue
    const leader = known?.leader ?? null
    if (leader === null || !isServing(state, leader) || !connected(state.links, name, brokerProcess(leader)))
      return true
  }
  return false
}

/** Whether topics have ids, and clients use them. In 2.8 only brokers did (KAFKA-12257). */
const usesTopicIds = ({ topicIds, clientTopicIds }: Kafka["behaviour"]): boolean =>
  topicIds === "on" && clientTopicIds === "compared"

/** Whether a client can tell that an answer is about another topic of the same name. Without topic ids it cannot. */
const isOtherTopic = ({ behaviour }: Kafka, answer: PartitionMetadata, known: PartitionMetadata): boolean =>
  usesTopicIds(behaviour) && answer.topicId !== known.topicId && known.topicId !== forgottenId

/**
 * Whether an answer about a partition is newer than what the client knows: from a later leader epoch, with a leader where the
 * client knew none, or from another topic of the same name.
 */
const isNewer = (kafka: Kafka, answer: PartitionMetadata, known: PartitionMetadata): boolean =>
  isOtherTopic(kafka, answer, known) ||
  ((answer.leaderEpoch !== known.leaderEpoch || known.leader === null) && !isOlder(kafka, answer, known))

/**
 * Whether an answer is from an earlier leader epoch than the client knows. Before KIP-320 clients did not compare
 * epochs.
 */
const isOlder = (kafka: Kafka, answer: PartitionMetadata, known: PartitionMetadata): boolean =>
  kafka.behaviour.metadataEpoch === "compared" &&
  !isOtherTopic(kafka, answer, known) &&
  known.leaderEpoch > answer.leaderEpoch

/** The answer replaces what the client knew, except where the client knows a later leader epoch of the partition. */
function mergeMetadata(kafka: Kafka, known: Metadata | null, answer: Metadata): Metadata {
  const partitions = Object.entries(answer.partitions).map(([partition, next]) => {
    const before = known?.partitions[partition]
    return [partition, before !== undefined && isOlder(kafka, next, before) ? before : next] as const
  })
  return { brokers: answer.brokers, partitions: { ...unmentioned(kafka, known), ...Object.fromEntries(partitions) } }
}

/** A partition whose leader the client keeps from an earlier answer, although this answer does not list that broker. */
const withUnlistedLeader = (merged: Metadata, answer: Metadata): PartitionName | undefined =>
  Object.entries(merged.partitions).find(
    ([partition, { leader, leaderEpoch }]) =>
      leader !== null && leaderEpoch !== answer.partitions[partition]?.leaderEpoch && !answer.brokers.includes(leader),
  )?.[0]

/** Stands for the id of a topic of which a client knows only the last leader epochs. */
const forgottenId = 0

/**
 * What a client remembers of partitions that an answer does not mention: their last leader epochs. With topic ids this does not
 * matter, because it then accepts the next answer in any case (Metadata.updateLatestMetadata; KAFKA-13488).
 */
function unmentioned({ behaviour }: Kafka, known: Metadata | null): Metadata["partitions"] {
  const { metadataEpoch, lastSeenEpoch } = behaviour
  const isCompared = lastSeenEpoch === "always" || (lastSeenEpoch === "unlessNewId" && !usesTopicIds(behaviour))
  if (known === null || metadataEpoch === "ignored" || !isCompared) return {}
  return Object.fromEntries(
    Object.entries(known.partitions).map(([partition, { leaderEpoch }]) => [
      partition,
      { topicId: forgottenId, leader: null, leaderEpoch },
    ]),
  )
}

/** The leader that a broker names to clients: none if it knows that the leader is dead (MetadataCache.getPartitionMetadata). */
const leaderNamedBy = (
  { behaviour }: Kafka,
  { brokers }: Pick<Metadata, "brokers">,
  { leader }: PartitionMetadata,
): BrokerId | null =>
  leader === null || behaviour.unavailableLeader === "named" || brokers.includes(leader) ? leader : null

/** What a broker answers to a request for metadata. */
function answerFrom(kafka: Kafka, metadata: Metadata) {
  const answer = copy(metadata)
  for (const partition of Object.values(answer.partitions)) partition.leader = leaderNamedBy(kafka, answer, partition)
  return answer
}

const copy = ({ brokers, partitions }: Metadata) => ({
  brokers: [...brokers],
  partitions: Object.fromEntries(Object.entries(partitions).map(([partition, known]) => [partition, { ...known }])),
})
