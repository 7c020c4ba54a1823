import { type Action, action } from "../../../engine/model.ts"
import { type BrokerPairChoice, eachTwo } from "./choices.ts"
import type { Kip966Config } from "./config.ts"
import { committedEnd, raiseHighWatermark } from "./high-watermark.ts"
import { type Kip966Channel, type Kip966Messages, pending, receive, send } from "./messages.ts"
import {
  brokerIn,
  type Kip966Broker,
  type Kip966BrokerId,
  type Kip966Draft,
  type Kip966Fetcher,
  type Kip966State,
  type LogRecord,
  leoOf,
} from "./state.ts"
import { endOfEpoch, truncateLog } from "./truncation.ts"

type Request = Kip966Messages["FetchRequest"]
type Response = Kip966Messages["FetchResponse"]

const requests = (from: Kip966BrokerId, to: Kip966BrokerId): Kip966Channel<"FetchRequest"> => ({
  type: "FetchRequest",
  from,
  to,
})
const responses = (from: Kip966BrokerId, to: Kip966BrokerId): Kip966Channel<"FetchResponse"> => ({
  type: "FetchResponse",
  from,
  to,
})

/**
 * Followers fetch one record at a time. A broker has at most one request on its way to each other one. In this port of
 * the TLA+ specification of KIP-966, offsets start at 1, `leo` is a log end offset and `hwm` is a high watermark. A
 * leader keeps the log end of each follower in `replicaState`. A fetcher's `partition` is the position from which it
 * fetches, or null if it does not fetch from that broker. Its flag `delayed` marks a failed fetch, and no guard reads
 * it.
 */
export function fetchActions(config: Kip966Config): readonly Action<Kip966State>[] {
  const choices = eachTwo(config)

  /** A follower stops fetching when it and its leader know that they have the same. */
  const sendRequest = action<Kip966State, BrokerPairChoice>("SendFetchRequest", {
    kind: "protocol",
    cites: ["published.kip-966-send-fetch-request"],
    choices,
    guard(state, { broker: id, other }) {
      const broker = brokerIn(state, id)
      const fetcher = broker.fetchers[other]
      return (
        fetcher !== undefined &&
        fetcher.partition !== null &&
        !fetcher.pendingResponse &&
        broker.status === "RUNNING" &&
        broker.metadata.leader === other &&
        !isConverged(brokerIn(state, other), broker, id)
      )
    },
    effect(draft, { broker: id, other }) {
      const { fetchers, brokerEpoch, metadata } = brokerIn(draft, id)
      const fetcher = fetchers[other]
      if (!fetcher?.partition) return
      const { fetchOffset, lastFetchedEpoch } = fetcher.partition
      fetcher.partition.delayed = false
      fetcher.pendingResponse = true
      const { leaderEpoch } = metadata
      send(draft, requests(id, other), { brokerEpoch, leaderEpoch, fetchOffset, lastFetchedEpoch })
    },
  })

  const receiveRequest = action<Kip966State, BrokerPairChoice>("ReceiveFetchRequest", {
    kind: "protocol",
    cites: [
      "published.kip-966-receive-fetch-request",
      "published.kip-966-last-offset-for-epoch",
      "published.kip-966-advance-high-watermark",
    ],
    choices,
    guard: (state, { broker, other }) =>
      pending(state, requests(other, broker)).length > 0 && brokerIn(state, broker).status === "RUNNING",
    effect(draft, { broker: id, other }) {
      const request = receive(draft, requests(other, id), 0)
      send(draft, responses(id, other), handleFetch(draft, id, other, request, config))
    },
  })

  const receiveResponse = action<Kip966State, BrokerPairChoice>("ReceiveFetchResponse", {
    kind: "protocol",
    cites: ["published.kip-966-receive-fetch-response", "published.kip-966-truncate"],
    choices,
    guard: (state, { broker: id, other }) => {
      if (pending(state, responses(other, id)).length === 0) return false
      const { status, fetchers } = brokerIn(state, id)
      return status === "RUNNING" && fetchers[other]?.pendingResponse === true
    },
    effect(draft, { broker: id, other }) {
      const response = receive(draft, responses(other, id), 0)
      const broker = brokerIn(draft, id)
      const fetcher = broker.fetchers[other] as (typeof broker.fetchers)[Kip966BrokerId]
      fetcher.pendingResponse = false
      const { partition } = fetcher
      if (partition === null || partition.fetchOffset !== response.fetchOffset) return
      if (broker.metadata.leaderEpoch !== response.leaderEpoch) return
      if (response.error !== null) partition.delayed = true
      else fetcher.partition = replicate(broker, response, partition.lastFetchedEpoch)
    },
  })

  return [sendRequest, receiveRequest, receiveResponse]
}

/**
 * Whether another fetch would change nothing: both have the same log end and high watermark, and the leader knows the
 * follower's log end and broker epoch.
 */
function isConverged(leader: Kip966Broker, follower: Kip966Broker, id: Kip966BrokerId): boolean {
  const known = leader.replicaState[id]
  return (
    leoOf(leader) === leoOf(follower) &&
    leader.hwm === follower.hwm &&
    known?.leo === leoOf(follower) &&
    known.brokerEpoch === follower.brokerEpoch
  )
}

/** A leader checks the epoch of a request, then whether the logs diverge. If all is well, it sends the next record. */
function handleFetch(
  draft: Kip966Draft,
  id: Kip966BrokerId,
  follower: Kip966BrokerId,
  { brokerEpoch, leaderEpoch: epoch, fetchOffset, lastFetchedEpoch }: Request,
  config: Kip966Config,
): Response {
  const broker = brokerIn(draft, id)
  const { leaderEpoch, isr, maximalIsr } = broker.metadata
  const response: Response = {
    error: null,
    leaderEpoch,
    fetchOffset,
    divergingEpoch: null,
    hwm: broker.hwm,
    records: [],
  }
  if (leaderEpoch < epoch) return { ...response, error: "UnknownLeaderEpoch" }
  if (leaderEpoch > epoch) return { ...response, error: "FencedLeaderEpoch" }
  if (broker.partitionStatus !== "Leader") return { ...response, error: "NotLeaderOrFollower" }
  const end = endOfEpoch(broker as Kip966Broker, lastFetchedEpoch, "leader")
  const isDiverging = end.epoch < lastFetchedEpoch || end.offset < fetchOffset
  if (isDiverging && config.divergence === "checked") return { ...response, divergingEpoch: end }
  broker.replicaState[follower] = { leo: fetchOffset, brokerEpoch }
  raiseHighWatermark(draft, id, isr, committedEnd(id, leoOf(broker), maximalIsr, broker.replicaState), config)
  return {
    ...response,
    hwm: broker.hwm,
    records: broker.log.slice(fetchOffset - 1, fetchOffset) as readonly LogRecord[],
  }
}

/** Truncates the log of a follower, or adds records to it. Returns what to fetch next. */
function replicate(
  follower: Kip966Draft["brokers"][Kip966BrokerId],
  { divergingEpoch, records, hwm }: Response,
  lastFetchedEpoch: number,
): NonNullable<Kip966Fetcher["partition"]> {
  if (divergingEpoch !== null) {
    const log = truncateLog(follower as Kip966Broker, divergingEpoch)
    follower.log = [...log] as never
    return { fetchOffset: leoOf({ log }), lastFetchedEpoch: log.at(-1)?.epoch ?? 0, delayed: false }
  }
  follower.log.push(...records)
  const fetchOffset = leoOf(follower)
  if (hwm <= fetchOffset) follower.hwm = hwm
  return { fetchOffset, lastFetchedEpoch: records.at(-1)?.epoch ?? lastFetchedEpoch, delayed: false }
}
