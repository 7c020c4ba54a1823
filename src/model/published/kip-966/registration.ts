import { type Action, action } from "../../../engine/model.ts"
import { planUncleanRestart, planUnfencing } from "./brokers-change.ts"
import { type BrokerAndLeaderChoice, eachBroker, type Kip966BrokerChoice } from "./choices.ts"
import type { Kip966Config } from "./config.ts"
import { eachPending, fromController, type PendingMessageChoice, toController } from "./controller-channels.ts"
import { type Kip966Messages, pending, receive, send } from "./messages.ts"
import { applyBrokerChange, listElectable } from "./partition-change.ts"
import { blankMetadata, isOffline } from "./replica.ts"
import {
  brokerIds,
  brokerIn,
  type Kip966Broker,
  type Kip966BrokerId,
  type Kip966Partition,
  type Kip966State,
} from "./state.ts"

const requests = toController("RegisterBrokerRequest")
const responses = fromController("RegisterBrokerResponse")

/**
 * How a broker that has stopped becomes a member of the cluster again. Each start of a broker has a new
 * `incarnationId`, and each registration a new `brokerEpoch`. `nth` picks one of the pending messages, and `elected` is
 * the partition leader that the controller elects in the same step, if any.
 */
export function registrationActions(config: Kip966Config): readonly Action<Kip966State>[] {
  const start = action<Kip966State, Kip966BrokerChoice>("BrokerStart", {
    kind: "protocol",
    cites: ["published.kip-966-broker-start"],
    choices: eachBroker(config),
    guard: (state, { broker }) => isOffline(brokerIn(state, broker)),
    effect(draft, { broker: id }) {
      const broker = brokerIn(draft, id)
      const incarnationId = draft.counters.incarnation
      draft.counters.incarnation += 1
      broker.status = "STARTING"
      broker.incarnationId = incarnationId
      broker.registered = false
      broker.partitionStatus = null
      send(draft, requests(id), { brokerEpoch: broker.brokerEpoch, incarnationId })
    },
  })

  /** What registering changes for the controller. A broker epoch of 0 shows that the broker may have lost records. */
  const planRegistration = (
    state: Kip966State,
    broker: Kip966BrokerId,
    { brokerEpoch }: Kip966Messages["RegisterBrokerRequest"],
  ) =>
    brokerEpoch === 0 && config.uncleanBrokers === "removed"
      ? planUncleanRestart(state, broker)
      : planUnfencing(state, broker)

  const receiveRequest = action<Kip966State, BrokerAndLeaderChoice & PendingMessageChoice>("ReceiveBrokerRegRequest", {
    kind: "protocol",
    cites: ["published.kip-966-receive-broker-reg-request"],
    choices: (state) =>
      brokerIds(config).flatMap((broker) =>
        pending(state, requests(broker)).flatMap((request, nth) =>
          listElectable(state.partition, planRegistration(state, broker, request)).map((elected) => ({
            broker,
            nth,
            elected,
          })),
        ),
      ),
    guard: (state, { broker, nth }) =>
      !state.unfenced.includes(broker) ||
      state.registrations[broker]?.incarnationId === pending(state, requests(broker))[nth]?.incarnationId,
    effect(draft, { broker, nth, elected }) {
      const request = receive(draft, requests(broker), nth)
      const { incarnationId } = request
      const metadataOffset = draft.metadataLog.length
      applyBrokerChange(draft, planRegistration(draft as Kip966State, broker, request), elected, config)
      draft.counters.brokerEpoch += 1
      const { brokerEpoch } = draft.counters
      draft.registrations[broker] = { brokerEpoch, incarnationId }
      send(draft, responses(broker), { brokerEpoch, incarnationId, metadataOffset })
    },
  })

  const receiveResponse = action<Kip966State, PendingMessageChoice>("ReceiveBrokerRegResponse", {
    kind: "protocol",
    cites: ["published.kip-966-receive-broker-reg-response"],
    choices: eachPending(config, responses),
    guard(state, { broker: id, nth }) {
      const { status, registered, incarnationId } = brokerIn(state, id)
      return status === "STARTING" && !registered && pending(state, responses(id))[nth]?.incarnationId === incarnationId
    },
    effect(draft, { broker: id, nth }) {
      const { brokerEpoch, metadataOffset } = receive(draft, responses(id), nth)
      const broker = brokerIn(draft, id)
      broker.status = "RUNNING"
      broker.brokerEpoch = brokerEpoch
      broker.registered = true
      // As in the specification, the broker has read all but the last record of the log at its registration. It forgets
      // its metadata, so it learns its role from the next record that it reads.
      broker.metadataLog = (draft.metadataLog as readonly Kip966Partition[]).slice(
        0,
        Math.max(0, metadataOffset - 1),
      ) as never
      broker.metadata = blankMetadata as Kip966Broker["metadata"] as never
    },
  })

  return [start, receiveRequest, receiveResponse]
}
