import { errorName } from "../../../wire/kafka/errors.ts"
import { writeBatch } from "../../../wire/kafka/records.ts"
import type { Request, Write } from "../recording/tape.ts"
import { type Answer, administer } from "./admin-requests.ts"
import { ask, produceTimeoutMs } from "./ask.ts"
import { SpoiledRound } from "./errors.ts"
import type { Sight } from "./look.ts"
import { hasQuorum } from "./playable.ts"
import type { Servers } from "./servers.ts"

/** Without a quorum, a dead follower stays in the ISR and only the timeout ends a write, so the timeout is short. */
const timeoutWithoutQuorumMs = 10_000

export type Requests = { readonly [topic: string]: Request }
export type Answers = { readonly [topic: string]: string }

type NamedWrite = Write & { readonly name: string }

/** Sends at most one request for each topic, to the servers that `sight` names. */
export async function send(servers: Servers, sight: Sight, requests: Requests): Promise<Answers> {
  const { kafka } = servers
  const up = servers.up("broker")
  const named = Object.entries(requests).map(([name, request]) => ({ ...request, name }))
  const writes = named.filter((request) => request.is === "write")
  const leaderOf = ({ name, partition = 0 }: NamedWrite): unknown => sight.topics.get(name)?.[partition]?.leader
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
  const admin = { kafka, broker: sight.controller ?? up[0] ?? 0, topics: sight.topics }
  const administered = administer(
    admin,
    named.filter((request) => request.is !== "write"),
  )
  const answers = new Map((await Promise.all([administered, ...written])).flat())
  return Object.fromEntries(named.map(({ name }) => [name, answers.get(name) ?? "NO_LEADER"]))
}

async function write(
  servers: Servers,
  broker: number,
  acks: 1 | -1,
  writes: readonly NamedWrite[],
): Promise<readonly Answer[]> {
  if (writes.length === 0) return []
  const topicData = writes.map(({ name, partition = 0, record }) => ({
    name,
    partitionData: [{ index: partition, records: writeBatch([`${record}`]) }],
  }))
  const timeoutMs = hasQuorum(servers.statuses) ? produceTimeoutMs : timeoutWithoutQuorumMs
  const answer = await ask(servers.kafka, broker, "Produce", { acks, timeoutMs, topicData })
  if (answer === undefined) throw new SpoiledRound("disturbed", `broker ${broker} did not respond to a write.`)
  return answer.responses.flatMap(({ name, partitionResponses }) =>
    partitionResponses.map(({ errorCode }): Answer => [name, errorName(errorCode)]),
  )
}
