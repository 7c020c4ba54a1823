// Sends the requests of one round to a real cluster: writes to the leaders, and admin requests to one broker.

import type { RecordWrite, TopicRequest } from "../../../src/driver/instance/recording.ts"
import { noBroker } from "../../../src/model/broker/index.ts"
import { errorName } from "../../wire/kafka/errors.ts"
import { writeBatch } from "../../wire/kafka/records.ts"
import { administer, type TopicResponse } from "./admin-requests.ts"
import { ask, produceTimeoutMs } from "./ask.ts"
import { InconclusiveRoundError } from "./errors.ts"
import { hasQuorum } from "./runnable.ts"
import type { RealServers } from "./servers.ts"
import { lagDetectionFactor } from "./settings.ts"
import type { ClusterSnapshot } from "./snapshot.ts"

/** Without a quorum, a dead follower stays in the ISR and only the timeout ends a write, so the timeout is short. */
const timeoutWithoutQuorumMs = 10_000

/** How long a write waits after a leader that is cut off has noticed the lag of its followers. */
const afterLagMs = 1000

export type RequestsByTopic = { readonly [topic: string]: TopicRequest }
export type ResponsesByTopic = { readonly [topic: string]: string }

type NamedWrite = RecordWrite & { readonly name: string }

/** Sends at most one request for each topic, to the servers that `snapshot` names. Returns the error name by topic. */
export async function send(
  servers: RealServers,
  snapshot: ClusterSnapshot,
  requests: RequestsByTopic,
): Promise<ResponsesByTopic> {
  const { kafka } = servers
  const up = servers.up("broker")
  const named = Object.entries(requests).map(([name, request]) => ({ ...request, name }))
  const writes = named.filter((request) => request.is === "write")
  const leaderOf = ({ name, partition = 0, to }: NamedWrite): unknown =>
    to ?? snapshot.topics.get(name)?.[partition]?.leader
  const written = up.flatMap((broker) =>
    ([1, -1] as const).map((acks) =>
      write(
        servers,
        broker,
        acks,
        writes.filter((one) => leaderOf(one) === broker && (one.acks ?? -1) === acks),
      ),
    ),
  )
  const admin = {
    kafka,
    broker: snapshot.controller ?? servers.members("broker")[0] ?? noBroker,
    topics: snapshot.topics,
  }
  const administered = administer(
    admin,
    named.filter((request) => request.is !== "write"),
  )
  const responses = new Map((await Promise.all([administered, ...written])).flat())
  return Object.fromEntries(named.map(({ name }) => [name, responses.get(name) ?? "NO_LEADER"]))
}

/**
 * In a network partition, only the timeout ends a write whose leader cannot shrink its ISR, or shrinks it below the
 * minimum. The write outlasts the lag timer, so it would show a leader that commits on its own.
 */
function chooseWriteTimeout({ statuses, kafka }: RealServers): number {
  if (!hasQuorum(statuses)) return timeoutWithoutQuorumMs
  if (statuses.cut?.role !== "broker") return produceTimeoutMs
  const lagMs = Number(kafka.plan.settings?.["replica.lag.time.max.ms"])
  return Math.min(produceTimeoutMs, lagDetectionFactor * lagMs + afterLagMs)
}

async function write(
  servers: RealServers,
  broker: number,
  acks: 1 | -1,
  writes: readonly NamedWrite[],
): Promise<readonly TopicResponse[]> {
  if (writes.length === 0) return []
  const topicData = writes.map(({ name, partition = 0, record }) => ({
    name,
    partitionData: [{ index: partition, records: writeBatch([`${record}`]) }],
  }))
  const timeoutMs = chooseWriteTimeout(servers)
  const response = await ask(servers.kafka, broker, "Produce", { acks, timeoutMs, topicData })
  if (response === undefined)
    throw new InconclusiveRoundError("disturbed", `broker ${broker} did not respond to a write.`)
  return response.responses.flatMap(({ name, partitionResponses }) =>
    partitionResponses.map(({ errorCode }): TopicResponse => [name, errorName(errorCode)]),
  )
}
