// What the client or the administrator of an event has seen.

import type { KafkaClusterState } from "../../../properties/kafka/stored-partitions.ts"
import { replicaName } from "../../model/broker/index.ts"
import type { ZooKeeperState } from "../../model/zookeeper/index.ts"
import { findErrorName } from "../events/reasons.ts"
import { isKafkaState } from "../events/states.ts"
import { isAtRest, type Simulation } from "../language/simulation.ts"
import type { ParsedEvent, WantedChoice } from "../language/vocabulary.ts"
import type { AppliedEvent } from "../run/apply-event.ts"
import { type ResolvedEvent, resolveEvent } from "../run/resolved-event.ts"
import { findAdminError } from "./admin-response.ts"
import { viewTransactionEvent } from "./transaction-view.ts"

/** What came of an event. */
export interface EventOutcome {
  readonly event: string
  /** The same as data, with `leader` and the defaults resolved. */
  readonly parsed: ResolvedEvent
  /**
   * - `acknowledged`: a write has its acknowledgement, or a client of ZooKeeper its response;
   * - `failed`: a write or an admin request has an error, or no response. It may still take effect;
   * - `pending`: a request has no response so far, and a race keeps the cluster from settling. The response can come
   *   during a later event;
   * - `done`: an admin request has its response, or any other event has happened;
   * - `needless`: its aim was reached already;
   * - `impossible`: it cannot happen now, so the cluster is unchanged.
   */
  readonly outcome: "acknowledged" | "failed" | "pending" | "done" | "needless" | "impossible"
  /** As Kafka or ZooKeeper names it, such as `NOT_ENOUGH_REPLICAS` or `ConnectionLoss`. */
  readonly error: string | null
  /**
   * The numbers of the record that Kafka's producer has sent, or of those that its consumer has read for the first
   * time. A record of the transaction t2 has the number -2.
   */
  readonly records: readonly number[]
  /** Why it has not happened, and what else the state does not show. */
  readonly notes: readonly string[]
}

/** `later` are the other events of its list, during which a response can still arrive. */
export function viewEvent(
  given: ParsedEvent,
  cluster: Simulation,
  applied: AppliedEvent,
  later: readonly AppliedEvent[],
): EventOutcome {
  const view = viewResponse(given, cluster, applied, later)
  const { after } = later.at(-1) ?? applied
  const isWaiting = isKafkaState(after.state)
    ? view.error === "REQUEST_TIMED_OUT"
    : isZooKeeperClientWaiting(applied, after.state)
  if (applied.effect !== "happened" || view.outcome !== "failed" || !isWaiting || isAtRest(after)) return view
  return { ...view, outcome: "pending", error: null, notes: [...applied.notes, "the request has no response so far"] }
}

const findRequest = ({ steps }: AppliedEvent): AppliedEvent["steps"][number] | undefined =>
  steps.findLast(({ action, definition }) => definition.kind === "workload" && /^(Produce|Client)/.test(action))

const isZooKeeperClientWaiting = (applied: AppliedEvent, state: object): boolean =>
  isPending(state as ZooKeeperState, String((findRequest(applied)?.choice as WantedChoice | undefined)?.client))

const isPending = (state: ZooKeeperState | undefined, client: string): boolean =>
  Boolean(state?.zkClients[client]?.pending.length)

/** As if no response could come any more. */
function viewResponse(
  given: ParsedEvent,
  cluster: Simulation,
  applied: AppliedEvent,
  later: readonly AppliedEvent[],
): EventOutcome {
  const { effect, reason, steps, after } = applied
  const before: object = cluster.state
  const notes = [
    ...(reason === null ? [] : [reason]),
    ...applied.notes,
    ...(applied.isUnsettled ? ["the cluster never settles"] : []),
  ]
  const error = notes.map(findErrorName).find((name) => name !== undefined) ?? null
  const plain = { event: given.text, parsed: resolveEvent(cluster, given), error, records: [], notes }
  if (effect === "failed") return { ...plain, outcome: "failed", error: error ?? noResponse(before) }
  if (effect !== "happened") return { ...plain, outcome: effect }
  const all = [applied, ...later]
  const ofTransaction = viewTransactionEvent(all, error)
  if (ofTransaction !== undefined) return { ...plain, ...ofTransaction }
  const states = [before, ...all.flatMap((one) => one.states)]
  const request = findRequest(applied)
  if (request === undefined) {
    const ofAdmin = isKafkaState(before) ? findAdminError(steps, states.slice(1) as KafkaClusterState[]) : null
    if (ofAdmin !== null)
      return { ...plain, outcome: "failed", error: ofAdmin, notes: [...notes, describeAdminError(ofAdmin)] }
    const records = isKafkaState(before) ? listNewReads(before, after.state as unknown as KafkaClusterState) : []
    return { ...plain, outcome: "done", records }
  }
  const { client, acks } = request.choice as WantedChoice
  if (!isKafkaState(before))
    return { ...plain, ...judgeError(findZooKeeperError(states as ZooKeeperState[], String(client))) }
  const record = (after.state as unknown as KafkaClusterState).counters.records
  if (String(acks) === "0") return { ...plain, outcome: "done", records: [record] }
  const found = findProduceError(
    states as KafkaClusterState[],
    all.flatMap((one) => one.steps),
    record,
  )
  // If the write has failed, an error that the event's notes name takes precedence over the one that was found.
  return { ...plain, ...judgeError(found && (error ?? found)), records: [record] }
}

const describeAdminError = (error: string): string =>
  error === "REQUEST_TIMED_OUT"
    ? "the request has no response, but it may still take effect"
    : `the response to the request is ${error}`

const noResponse = (state: object): string => (isKafkaState(state) ? "REQUEST_TIMED_OUT" : "ConnectionLoss")

const judgeError = (error: string | null): Pick<EventOutcome, "outcome" | "error"> => ({
  outcome: error === null ? "acknowledged" : "failed",
  error,
})

const listNewReads = (before: KafkaClusterState, after: KafkaClusterState): readonly number[] =>
  Object.entries(after.history.consumed).flatMap(([partition, records]) =>
    records.slice(before.history.consumed[partition]?.length ?? 0).map(({ value }) => value),
  )

/** The error of the last response that the producer has read. A step takes the first message of its channel. */
function findProduceError(
  states: readonly KafkaClusterState[],
  steps: AppliedEvent["steps"],
  record: number,
): string | null {
  const responses = steps.flatMap(({ action, choice }, index): readonly { readonly error: string | null }[] => {
    if (action !== "HandleProduceResponse") return []
    const { broker, client } = choice as WantedChoice
    const channel = `broker${broker}>client${client}`
    const left = states[index + 1]?.clientChannels[channel] ?? []
    return (states[index]?.clientChannels[channel] ?? []).flatMap((message): { readonly error: string | null } | [] => {
      if (left.includes(message) || message.kind !== "ProduceResponse" || message.value !== record) return []
      if (message.error !== "NOT_LEADER") return { error: message.error }
      // The model has one error for both, because a producer treats them alike.
      const sent = states.find((state) => state.clientChannels[channel]?.includes(message))
      const isOffline = sent?.replicas[replicaName(Number(broker), message.partition)]?.isOffline
      return { error: isOffline ? "KAFKA_STORAGE_ERROR" : "NOT_LEADER_OR_FOLLOWER" }
    })
  })
  const last = responses.at(-1)
  return last === undefined ? "REQUEST_TIMED_OUT" : last.error
}

/**
 * The client's request is its last one, so it has ended when none is pending. It has a response if it is still
 * connected then.
 */
function findZooKeeperError(states: readonly ZooKeeperState[], client: string): string | null {
  const end = states.findIndex((state, index) => !isPending(state, client) && isPending(states[index - 1], client))
  const [before, after] = [states[end - 1], states[end]]
  if (before === undefined || after?.zkClients[client]?.phase !== "connected") return "ConnectionLoss"
  const [response] = before.zkChannels[`zk${before.zkClients[client]?.server}>${client}`] ?? []
  const failure = response?.kind === "Response" ? response.results.find(({ ok }) => !ok) : undefined
  return failure?.ok === false ? failure.error : null
}
