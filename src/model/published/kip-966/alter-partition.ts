import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import { replicaSet, subsets, without } from "../kafka/replica-sets.ts"
import { eachBroker, type Kip966BrokerChoice } from "./choices.ts"
import type { Kip966Config } from "./config.ts"
import { eachPending, fromController, type PendingMessageChoice, toController } from "./controller-channels.ts"
import { raiseAfterIsrChange } from "./high-watermark.ts"
import {
  formatMessage,
  type Kip966AlterPartitionRequest,
  type Kip966Messages,
  pending,
  receive,
  send,
  wasSent,
} from "./messages.ts"
import { changePartition, type Kip966ElectedLeader, nextElr } from "./partition-change.ts"
import { completeReassignment, leadersFor } from "./reassignment.ts"
import { forgetRequest, isApPending } from "./replica.ts"
import {
  type BrokerSet,
  brokerIds,
  brokerIn,
  type Kip966Broker,
  type Kip966BrokerId,
  type Kip966Partition,
  type Kip966State,
} from "./state.ts"

const requests = toController("AlterPartitionRequest")
const responses = fromController("AlterPartitionResponse")

type Error = Kip966Messages["AlterPartitionResponse"]["error"]

/**
 * AlterPartition in the port of the TLA+ specification of KIP-966: a leader requests another ISR from the controller.
 * Until the response arrives, the request is the leader's `pendingAp`, and the high watermark waits for `maximalIsr`,
 * which has the members of both the old and the requested ISR. `elr` is the set of eligible leader replicas.
 */
export function alterPartitionActions(config: Kip966Config): readonly Action<Kip966State>[] {
  /** Some members of the ISR may be slow. The others, and followers that have caught up, are the next ISR. */
  const sendRequest = action<Kip966State, Kip966BrokerChoice & { readonly slow: BrokerSet }>(
    "SendAlterPartitionRequest",
    {
      kind: "protocol",
      cites: ["published.kip-966-send-alter-partition-request"],
      choices: eachBroker(config).flatMap(({ broker }) =>
        subsets(without(brokerIds(config), [broker])).map((slow) => ({ broker, slow })),
      ),
      guard(state, { broker: id, slow }) {
        const leader = brokerIn(state, id)
        if (leader.partitionStatus !== "Leader" || leader.status !== "RUNNING" || isApPending(leader)) return false
        if (slow.length > 0 && state.counters.leaderShrinkIsr >= config.leaderShrinkIsrLimit) return false
        if (without(slow, leader.metadata.isr).length > 0) return false
        const request = buildRequest(id, leader, slow)
        if (request.isr.join() === leader.metadata.isr.join()) return false
        // A request that was sent before is repeated only if the controller would accept it now.
        return !wasSent(state, requests(id), request) || validateRequest(state, id, request, config) === null
      },
      effect(draft, { broker: id, slow }) {
        const leader = brokerIn(draft, id)
        const request = buildRequest(id, leader as Kip966Broker, slow)
        const { metadata } = leader
        if (without(metadata.isr, request.isr).length > 0) draft.counters.leaderShrinkIsr += 1
        metadata.maximalIsr = replicaSet([...request.isr, ...(config.pendingIsr === "oldAndNew" ? metadata.isr : [])])
        leader.pendingAp = { epoch: metadata.partitionEpoch + 1, request } as never
        send(draft, requests(id), request)
      },
    },
  )

  /** The partition after a request. It can complete a reassignment. */
  function next(partition: Kip966Partition, { isr }: Pick<Kip966AlterPartitionRequest, "isr">) {
    const { adding, removing } = partition
    const rest = without(isr, removing)
    const isReassigned =
      adding.length + removing.length > 0 && without(adding, rest).length === 0 && rest.length >= config.minIsr
    if (isReassigned) return completeReassignment(partition, rest, without(partition.replicas, removing), config)
    const elr = nextElr(partition, isr, partition.replicas, config)
    return { ...partition, isr, elr, partitionEpoch: partition.partitionEpoch + 1 }
  }

  // `nth` picks one of the broker's pending requests. `elected` is the new leader if the request completes a
  // reassignment that removes the present one, and is null otherwise.
  const receiveRequest = action<Kip966State, PendingMessageChoice & { readonly elected: Kip966ElectedLeader }>(
    "ReceiveAlterPartitionRequest",
    {
      kind: "protocol",
      cites: ["published.kip-966-receive-alter-partition-request", "published.kip-966-validate-alter-partition"],
      choices: (state) =>
        brokerIds(config).flatMap((broker) =>
          pending(state, requests(broker)).flatMap((request, nth) => {
            const isRefused = validateRequest(state, broker, request, config) !== null
            const leaders = isRefused ? [null] : leadersFor(state.partition, next(state.partition, request))
            return leaders.map((elected) => ({ broker, nth, elected }))
          }),
        ),
      guard: () => true,
      effect(draft, { broker, nth, elected }) {
        const request = receive(draft, requests(broker), nth)
        const error = validateRequest(draft as Kip966State, broker, request, config)
        if (error !== null) return send(draft, responses(broker), { request, error, partition: null })
        const before = current(draft.partition) as Kip966Partition
        const changed = { ...next(before, request), leader: elected ?? before.leader }
        changePartition(draft, changed, config)
        const { replicas, isr, leader, leaderEpoch, partitionEpoch } = changed
        const partition = { replicas, isr, leader, leaderEpoch, partitionEpoch }
        send(draft, responses(broker), { request, error, partition })
      },
    },
  )

  /** Only the response to the request that the leader waits for counts. After a refusal it has its old ISR. */
  const receiveResponse = action<Kip966State, PendingMessageChoice>("ReceiveAlterPartitionResponse", {
    kind: "protocol",
    cites: ["published.kip-966-receive-alter-partition-response"],
    choices: eachPending(config, responses),
    guard(state, { broker: id, nth }) {
      const leader = brokerIn(state, id)
      const response = pending(state, responses(id))[nth]
      if (response === undefined || leader.partitionStatus !== "Leader" || leader.status !== "RUNNING") return false
      if (!isApPending(leader) || formatMessage(leader.pendingAp.request) !== formatMessage(response.request))
        return false
      const { partition } = response
      return (
        partition === null ||
        (partition.partitionEpoch > leader.metadata.partitionEpoch &&
          partition.leaderEpoch === leader.metadata.leaderEpoch)
      )
    },
    effect(draft, { broker: id, nth }) {
      const { partition } = receive(draft, responses(id), nth)
      const leader = brokerIn(draft, id)
      const known = partition ?? (leader.metadata as Kip966Broker["metadata"])
      const metadata = { ...known, maximalIsr: known.isr }
      leader.metadata = metadata as never
      forgetRequest(draft, id)
      raiseAfterIsrChange(draft, id, metadata, config)
    },
  })

  return [sendRequest, receiveRequest, receiveResponse]
}

/** The leader's epoch, and those of new members, let the controller see whether a broker has restarted since. */
function buildRequest(id: Kip966BrokerId, leader: Kip966Broker, slow: BrokerSet): Kip966AlterPartitionRequest {
  const { metadata, brokerEpoch, replicaState } = leader
  const isr = metadata.replicas.filter((one) => one === id || isCaughtUp(leader, one, slow))
  const epochOf = (one: Kip966BrokerId): number => {
    if (one === id) return brokerEpoch
    return metadata.isr.includes(one) ? 0 : (replicaState[one]?.brokerEpoch ?? 0)
  }
  return {
    isr,
    isrAndEpochs: Object.fromEntries(isr.map((one) => [one, epochOf(one)])),
    leader: id,
    leaderEpoch: metadata.leaderEpoch,
    partitionEpoch: metadata.partitionEpoch,
    brokerEpoch,
  }
}

/**
 * Whether a follower can be in the next ISR. A new member must have all committed records, and those of earlier
 * leaders. So its log end (`leo`) must have reached both the high watermark and `leso`, the offset at which the
 * leader's epoch starts.
 */
function isCaughtUp(
  { metadata, hwm, leso, replicaState }: Kip966Broker,
  follower: Kip966BrokerId,
  slow: BrokerSet,
): boolean {
  if (metadata.isr.includes(follower)) return !slow.includes(follower)
  const leo = replicaState[follower]?.leo ?? null
  return leo !== null && leo >= hwm && leo >= (leso ?? 0)
}

/** Why the controller rejects a request, or null. */
function validateRequest(
  { partition, registrations, unfenced }: Pick<Kip966State, "partition" | "registrations" | "unfenced">,
  broker: Kip966BrokerId,
  request: Kip966AlterPartitionRequest,
  { brokerEpochs }: Pick<Kip966Config, "brokerEpochs">,
): Error {
  const isCurrent =
    partition.leader === broker &&
    request.partitionEpoch === partition.partitionEpoch &&
    request.brokerEpoch === registrations[broker]?.brokerEpoch
  if (!isCurrent) return "FencedLeaderEpoch"
  const isEligible = ([id, epoch]: [string, number]): boolean =>
    unfenced.includes(Number(id)) &&
    (epoch === 0 || brokerEpochs === "ignored" || epoch === registrations[Number(id)]?.brokerEpoch)
  return Object.entries(request.isrAndEpochs).every(isEligible) ? null : "IneligibleReplica"
}
