// The producer and the consumer of an incident. A request that fails is a result of the incident, and does not end it.

import { findPartition, type KafkaClusterState, replicaOf } from "../../../properties/kafka/stored-partitions.ts"
import type { Step } from "../../engine/index.ts"
import { clientProcess, producerAcks, topicOf } from "../../model/broker/index.ts"
import { partAt } from "../../support/validate.ts"
import { FailedRequest, InvalidEvent, type WantedChoice } from "../language/vocabulary.ts"
import { type KafkaDraft, type KafkaWord, resolvePartition } from "./kafka-arguments.ts"
import { explainImpossible } from "./reasons.ts"
import { listValues } from "./step-word.ts"

/** A consumer fetches, and checks its position, only when it polls. */
export const polling = ["Consume", "ValidatePosition"]

/**
 * Whether a step is a follower's fetch. An event that waits for the controller holds these back, because otherwise
 * followers would catch up in the middle of a list of events.
 */
export const isReplication = ({ action }: Step): boolean => action === "HandleFetch"

const ofMetadata = ["RequestMetadata", "HandleMetadata", "HandleMetadataResponse"]
const ofProducer = ["HandleProduce", "HandleProduceResponse", "RetryProduce", ...ofMetadata]
const ofConsumer = ["Fetch", "ListOffsets", "OffsetsForLeaderEpoch"].flatMap((api) => [
  `HandleConsumer${api}`,
  `HandleConsumer${api}Response`,
])

const findKnownLeader = ({ state }: KafkaDraft, { client = 1, partition }: WantedChoice): number | null | undefined =>
  state.clients[clientProcess(Number(client))]?.metadata?.partitions[String(partition)]?.leader

/**
 * Whether a producer has the response to each record that it has sent, and the metadata that the response has made it
 * ask for.
 */
function isProducerIdle({ clients, clientChannels }: KafkaClusterState, client: unknown = 1): boolean {
  const { pipeline, stale } = clients[clientProcess(Number(client))] ?? {}
  const isInFlight = Object.values(clientChannels).some((channel) => channel.some(({ kind }) => kind === "Produce"))
  return !isInFlight && !stale && pipeline?.requests.length === 0 && pipeline.batches.length === 0
}

/**
 * Like a real producer, it sends the record again if its metadata named a former leader. The model gives that record a
 * new number.
 */
export function write(draft: KafkaDraft, choice: WantedChoice): void {
  createIfMissing(draft, choice)
  const first = findKnownLeader(draft, choice)
  const obstacle = explainImpossible(draft.state, { action: "Produce", choice })
  if (!send(draft, choice)) throw new FailedRequest(`the write fails, because ${draft.whyNot("Produce", choice)}`)
  const record = draft.state.counters.records
  const isStored = Object.values(draft.state.replicas).some((replica) => replica?.log.at(-1)?.value === record)
  if (isStored || !isProducerIdle(draft.state, choice.client)) return
  if (findKnownLeader(draft, choice) !== first && send(draft, choice))
    draft.notes.push(`the producer's metadata was out of date, so it retries r${record} as r${record + 1}`)
  else if (obstacle !== undefined) draft.notes.push(`r${record} is not stored, because ${obstacle}`)
}

/** A client asks for the metadata when a broker closes its connection. */
export const refreshMetadata = (draft: KafkaDraft): void =>
  draft.runRequest({ waits: ({ action }) => !ofMetadata.includes(action) })

/** With auto.create.topics.enable. The client waits until the topic has a leader, but not for a timeout within a list. */
function createIfMissing(draft: KafkaDraft, { client = 1, partition }: WantedChoice): void {
  if (!draft.tryStep("CreateMissingTopic", { client, topic: topicOf(String(partition)) })) return
  const isLed = (state: KafkaClusterState): boolean => {
    const stored = findPartition(state, String(partition))
    return stored?.leader != null && replicaOf(state, stored, stored.leader)?.leadership != null
  }
  const timeouts = draft.isInList ? draft.vocabulary.timeouts.groups.flat() : []
  const waits = (step: Step): boolean => isReplication(step) || timeouts.includes(step.action)
  draft.waitUntil((state) => isLed(state) && findKnownLeader(draft, { client, partition }) != null, waits)
}

/** Produces one record, and runs the protocol until the producer is idle. Returns false if it could not be sent. */
function send(draft: KafkaDraft, choice: WantedChoice): boolean {
  const leader = findKnownLeader(draft, choice)
  // The model would keep the request until that broker is back, but a real producer gets no connection.
  if (leader == null || draft.state.brokers[leader]?.status !== "up" || !draft.tryStep("Produce", choice)) return false
  draft.runRequest({ first: ofProducer, until: (state) => isProducerIdle(state, choice.client) })
  return true
}

/** The consumer reads all that it can from one partition. It reads at no other time. */
export function read(draft: KafkaDraft, { client = 1, partition }: WantedChoice): void {
  createIfMissing(draft, { client, partition })
  const own = [...polling, ...ofConsumer, ...ofMetadata]
  const waits = ({ action, choice }: Step): boolean =>
    !own.includes(action) ||
    (action === "Consume" &&
      ((choice as WantedChoice).partition !== partition || (choice as WantedChoice).client !== client))
  const lastRead = (): unknown => draft.state.history.lastRead[`${clientProcess(Number(client))}/${partition}`]
  const before = lastRead()
  draft.runRequest({ also: polling, waits })
  if (lastRead() !== before) return
  const hasLeader = findPartition(draft.state, String(partition))?.leader != null
  draft.notes.push(`the consumer reads no record${hasLeader ? "" : `, because ${partition} has no leader`}`)
}

export function parseAcks(draft: KafkaDraft, word: string | undefined): string {
  const allowed = listValues(draft, "Produce", "acks")
  if (allowed.length === 0) throw new InvalidEvent("expected a client that can write, found kafka.clients 0")
  const [own] = producerAcks(partAt(draft.config, ["kafka"]) as Parameters<typeof producerAcks>[0])
  const acks = word?.slice("acks=".length).replace("-1", "all") ?? String(own)
  if (allowed.includes(acks)) return acks
  if (!["all", "1", "0"].includes(acks)) throw new InvalidEvent(`expected acks=all, acks=1 or acks=0, found ${word}`)
  throw new InvalidEvent(
    `expected acks=${allowed.join(" or acks=")}, as kafka.acks and kafka.extraAcks allow, found ${word}`,
  )
}

export const clientWords: readonly KafkaWord[] = [
  {
    usage: "write [PARTITION] [acks=ACKS]",
    about: "produce the next record, r1, r2, … (default: the producer's acks)",
    actions: ["Produce", "CreateMissingTopic"],
    spends: ["records"],
    apply(draft, ...words) {
      const [acks, repeated] = words.filter((word) => word.startsWith("acks="))
      const [partition, extra] = words.filter((word) => !word.startsWith("acks="))
      if (repeated !== undefined) throw new InvalidEvent(`expected acks once, found ${acks} and ${repeated}`)
      if (extra !== undefined) throw new InvalidEvent(`expected acks=all, acks=1 or acks=0, found ${extra}`)
      write(draft, { client: 1, partition: resolvePartition(draft, partition), acks: parseAcks(draft, acks) })
    },
  },
  {
    usage: "read [PARTITION]",
    about: "consume all new records; the consumer reads at no other time",
    actions: [],
    spends: [],
    apply(draft, partition) {
      if (listValues(draft, "Consume", "client").length === 0)
        throw new InvalidEvent("expected a client that can read, found kafka.consumer idle or kafka.clients 0")
      read(draft, { partition: resolvePartition(draft, partition) })
    },
  },
]
