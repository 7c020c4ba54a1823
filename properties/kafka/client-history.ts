import { heal } from "../../src/engine/healing.ts"
import { applyStep, initialState, type Model, type Step } from "../../src/engine/index.ts"
import type { ProduceRequest } from "../../src/model/broker/client/state.ts"
import type { ClientMessage } from "../../src/model/broker/messages.ts"
import { clientProcess } from "../../src/model/broker/names.ts"
import type { DataPlane, KafkaClientState } from "../../src/model/broker/state.ts"

type Event = Readonly<Record<string, unknown>>

/** Ends the healing of a cluster that never settles. Its history then has no final reads. */
const healingStepsMax = 3_000

const historyHeader: Event = { format: "quorate-history/1", system: "kafka", config: {} }

/**
 * What the clients of a cluster see of a run, as a history that `judgeHistory` reads. At the end everything heals, and each
 * partition is read from its leader. So the protocol is checked by the same properties as a real cluster.
 */
export function buildClientHistory<S extends DataPlane>(model: Model<S>, steps: readonly Step[]): readonly Event[] {
  const events: Event[] = [historyHeader]
  let state = initialState(model)
  for (const step of steps) {
    const after = applyStep(model, state, step)
    if (after === undefined) continue
    events.push(...listClientEvents(state, step, after))
    state = after
  }
  const { state: last, steps: healing, settled } = heal(model, state, healingStepsMax)
  for (const step of healing) {
    const after = applyStep(model, state, step) as S
    events.push(...listClientEvents(state, step, after))
    state = after
  }
  return settled ? [...events, ...createFinalReads(last)] : events
}

interface Produced {
  readonly client: number
  readonly partition: string
  readonly acks: string
}

/** The requests that clients send in a step, and the responses that they receive. */
export function listClientEvents(before: DataPlane, { action, choice }: Step, after: DataPlane): readonly Event[] {
  if (action === "DeleteTopic") return createDeletionEvents(choice as { readonly topic: string })
  return Object.entries(after.clients).flatMap(([name, now]) => {
    const was = before.clients[name] as KafkaClientState
    const isSilent = action === "Produce" && (choice as Produced).acks === "0"
    if (isSilent && name === clientProcess((choice as Produced).client))
      return [
        { process: name, type: "invoke", f: "produce", ...(choice as Produced), value: `r${after.counters.records}` },
      ]
    if (was === now) return []
    const responses = action === "HandleProduceResponse" || action === "HandleConsumerFetchResponse"
    const from = responses ? `broker${(choice as { readonly broker: number }).broker}>${name}` : ""
    return [
      ...listResponseEvents(was, now, name, before.clientChannels[from]?.[0]),
      ...listRequestEvents(was, now, name, choice),
    ]
  })
}

const createDeletionEvents = ({ topic }: { readonly topic: string }): readonly Event[] => [
  { process: "admin", type: "invoke", f: "delete-topic", topic },
  { process: "admin", type: "ok", f: "delete-topic" },
]

/** The responses to requests that are no longer open. Without a response, nobody knows what became of the request. */
function listResponseEvents(
  was: KafkaClientState,
  now: KafkaClientState,
  process: string,
  response: ClientMessage | undefined,
): readonly Event[] {
  const { consumer } = was.outstanding
  const error = response?.kind === "ProduceResponse" ? response.error : "NETWORK_EXCEPTION"
  const responses: Event[] = subtractRequests(was, now).map(({ value }) => ({
    ...createResponseEvent(process, "produce", error),
    op: value,
  }))
  if (consumer?.kind === "Fetch" && now.outstanding.consumer !== consumer) {
    const result = response?.kind === "ConsumerFetchResponse" ? response.result : null
    const isRecord = result !== null && "value" in result
    responses.push({
      ...createResponseEvent(process, "fetch", isRecord ? null : "NETWORK_EXCEPTION"),
      ...(isRecord && { records: [[consumer.offset, `r${result.value}`]] }),
    })
  }
  return responses
}

/** The produce requests that a client has open in one state and not in the other. */
const subtractRequests = (one: KafkaClientState, other: KafkaClientState): readonly ProduceRequest[] =>
  one.pipeline.requests.filter(({ value }) => !other.pipeline.requests.some((request) => request.value === value))

function createResponseEvent(process: string, f: string, error: string | null): Event {
  if (error === null) return { process, f, type: "ok" }
  const type = error === "NETWORK_EXCEPTION" ? "info" : "fail"
  return { process, f, type, error: error === "NOT_LEADER" ? "NOT_LEADER_OR_FOLLOWER" : error }
}

function listRequestEvents(
  was: KafkaClientState,
  now: KafkaClientState,
  process: string,
  choice: unknown,
): readonly Event[] {
  const { consumer } = now.outstanding
  const requests = subtractRequests(now, was).map(({ partition, value }): Event => {
    const batch = now.pipeline.batches.find((one) => one.value === value)
    const { acks = batch?.acks } = choice as { readonly acks?: string }
    const numbered = batch?.stamp && {
      producer: { id: Number(batch.stamp.id.replace(/\D/g, "")), epoch: batch.stamp.epoch },
      sequence: batch.stamp.sequence,
    }
    return { process, op: value, type: "invoke", f: "produce", partition, acks, value: `r${value}`, ...numbered }
  })
  if (consumer?.kind === "Fetch" && consumer !== was.outstanding.consumer)
    requests.push({ process, type: "invoke", f: "fetch", partition: consumer.partition, offset: consumer.offset })
  return requests
}

/** Reads every partition that has a leader, from its first record to its high watermark. */
export function createFinalReads({ replicas }: DataPlane): readonly Event[] {
  return Object.entries(replicas).flatMap(([name, replica]) => {
    if (replica?.leadership == null) return []
    const { log, logStart, highWatermark } = replica
    const shown = log.slice(logStart, highWatermark)
    const records = shown.map((entry, at) => [logStart + at, `r${entry?.value}`])
    const partition = name.slice(name.indexOf("/") + 1)
    return [
      { process: "reader", type: "invoke", f: "fetch", partition, offset: logStart, final: true },
      { process: "reader", type: "ok", f: "fetch", records },
    ]
  })
}
