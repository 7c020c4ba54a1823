import { type Action, action } from "../../../engine/model.ts"
import { failPendingWrites } from "./acknowledgements.ts"
import { planFencing } from "./brokers-change.ts"
import { type BrokerAndLeaderChoice, eachBrokerAndLeader } from "./choices.ts"
import type { Kip966Config } from "./config.ts"
import { drop } from "./messages.ts"
import { applyBrokerChange, listElectable } from "./partition-change.ts"
import { blankFetcher, forgetFollowers, forgetRequest, isOffline, mapValues } from "./replica.ts"
import {
  brokerIds,
  brokerIn,
  type Kip966Broker,
  type Kip966BrokerId,
  type Kip966Draft,
  type Kip966State,
  leoOf,
} from "./state.ts"

/**
 * Brokers stop, and the controller fences them in the same step. `elected` is the partition leader that the controller
 * elects in that step, or null. A `brokerEpoch` of 0 tells the controller at the next registration that the shutdown
 * was unclean. Offsets start at 1, so the high watermark (`hwm`) of an empty log is 1.
 */
export function shutdownActions(config: Kip966Config): readonly Action<Kip966State>[] {
  const canStop = (state: Kip966State, { broker, elected }: BrokerAndLeaderChoice): boolean =>
    !isOffline(brokerIn(state, broker)) &&
    listElectable(state.partition, planFencing(state, broker, config)).includes(elected)

  const dataLoss = action<Kip966State, BrokerAndLeaderChoice>("DataLossShutdown", {
    kind: "fault",
    cites: ["published.kip-966-data-loss-shutdown", "published.kip-966-drop-fetch-sessions"],
    choices: eachBrokerAndLeader(config),
    guard: (state, choice) => state.counters.dataLossShutdown < config.dataLossShutdownLimit && canStop(state, choice),
    effect(draft, choice) {
      draft.counters.dataLossShutdown += 1
      stop(draft, choice, config)
      const broker = brokerIn(draft, choice.broker)
      broker.status = "OFFLINE_DIRTY"
      broker.brokerEpoch = 0
      broker.log = []
      broker.hwm = 1
      broker.leso = null
    },
  })

  /** A broker that stops uncleanly has no broker epoch afterwards, even if it has lost nothing. */
  const noDataLoss = action<Kip966State, BrokerAndLeaderChoice & { readonly isClean: boolean }>("NoDataLossShutdown", {
    kind: "fault",
    cites: ["published.kip-966-no-data-loss-shutdown", "published.kip-966-drop-fetch-sessions"],
    choices: [true, false].flatMap((isClean) => eachBrokerAndLeader(config).map((one) => ({ ...one, isClean }))),
    guard: (state, choice) =>
      state.counters.noDataLossShutdown < config.noDataLossShutdownLimit && canStop(state, choice),
    effect(draft, { isClean, ...choice }) {
      draft.counters.noDataLossShutdown += 1
      stop(draft, choice, config)
      const broker = brokerIn(draft, choice.broker)
      broker.status = "OFFLINE_CLEAN"
      if (!isClean) broker.brokerEpoch = 0
    },
  })

  return [dataLoss, noDataLoss]
}

function stop(draft: Kip966Draft, { broker: id, elected }: BrokerAndLeaderChoice, config: Kip966Config): void {
  const broker = brokerIn(draft, id)
  if (broker.partitionStatus === "Leader" && broker.hwm < leoOf(broker))
    failPendingWrites(draft, broker as Kip966Broker)
  dropFetchSessions(draft, id, config)
  forgetFollowers(draft, id)
  broker.incarnationId = 0
  broker.registered = false
  broker.partitionStatus = null
  forgetRequest(draft, id)
  broker.firstWritten = null
  applyBrokerChange(draft, planFencing(draft as Kip966State, id, config), elected, config)
}

/** Loses all fetch requests and responses from and to a broker. The others see that their requests have failed. */
function dropFetchSessions(draft: Kip966Draft, id: Kip966BrokerId, config: Kip966Config): void {
  for (const other of brokerIds(config)) {
    if (other === id) continue
    for (const type of ["FetchRequest", "FetchResponse"] as const) {
      drop(draft, { type, from: id, to: other })
      drop(draft, { type, from: other, to: id })
    }
    const fetcher = brokerIn(draft, other).fetchers[id]
    if (fetcher?.pendingResponse !== true) continue
    fetcher.pendingResponse = false
    if (fetcher.partition !== null) fetcher.partition.delayed = true
  }
  const broker = brokerIn(draft, id)
  broker.fetchers = mapValues(broker.fetchers, () => ({ ...blankFetcher }))
}
