import { current } from "../../../engine/draft/index.ts"
import {
  brokerIn,
  type FollowerState,
  type Kip966Broker,
  type Kip966BrokerId,
  type Kip966Draft,
  type Kip966Fetcher,
  type ReplicaMetadata,
} from "./state.ts"

/** The metadata of a broker without a replica, or of one that has just started. */
export const blankMetadata: ReplicaMetadata = {
  replicas: [],
  isr: [],
  maximalIsr: [],
  leader: null,
  leaderEpoch: 0,
  partitionEpoch: 0,
}

export const blankFollower: FollowerState = { leo: null, brokerEpoch: 0 }
export const blankFetcher: Kip966Fetcher = { partition: null, pendingResponse: false }

export const isOffline = ({ status }: Pick<Kip966Broker, "status">): boolean =>
  status === "OFFLINE_CLEAN" || status === "OFFLINE_DIRTY"

/**
 * Whether a leader waits for the response to an AlterPartition request. `pendingAp.epoch` is the partition epoch that
 * the request would bring, or 0 if there is no request.
 */
export const isApPending = ({ pendingAp, metadata }: Pick<Kip966Broker, "pendingAp" | "metadata">): boolean =>
  pendingAp.epoch > metadata.partitionEpoch

/** A leader waits for no response any more. */
export function forgetRequest(draft: Kip966Draft, id: Kip966BrokerId): void {
  brokerIn(draft, id).pendingAp = { epoch: 0, request: null }
}

/** The same record with another value for each key. */
export const mapValues = <T>(
  record: Readonly<Record<Kip966BrokerId, T>>,
  next: (value: T, id: Kip966BrokerId) => T,
): Record<Kip966BrokerId, T> =>
  Object.fromEntries(Object.entries(record).map(([id, value]) => [id, next(value as T, Number(id))]))

/** A leader forgets its followers, except some. */
export function forgetFollowers(draft: Kip966Draft, id: Kip966BrokerId, except: readonly Kip966BrokerId[] = []): void {
  const broker = brokerIn(draft, id)
  broker.replicaState = mapValues(current(broker.replicaState), (known, follower) =>
    except.includes(follower) ? known : { ...blankFollower },
  )
}

/** A broker stops fetching the partition. It still waits for a response that is on its way. */
export function stopFetching(draft: Kip966Draft, id: Kip966BrokerId): void {
  const broker = brokerIn(draft, id)
  broker.fetchers = mapValues(current(broker.fetchers), ({ pendingResponse }) => ({ partition: null, pendingResponse }))
}
