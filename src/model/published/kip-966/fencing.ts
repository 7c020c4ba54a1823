import { type Action, action } from "../../../engine/model.ts"
import { planFencing, planUnfencing } from "./brokers-change.ts"
import { type BrokerAndLeaderChoice, eachBrokerAndLeader } from "./choices.ts"
import type { Kip966Config } from "./config.ts"
import { applyBrokerChange, listElectable } from "./partition-change.ts"
import { brokerIn, type Kip966State } from "./state.ts"

/**
 * The controller fences brokers that it believes to be down, and unfences them again. There are no heartbeats. The same
 * step changes the ISR and elects the partition leader `elected`, which is null if the leader stays or no replica can
 * lead.
 */
export function fencingActions(config: Kip966Config): readonly Action<Kip966State>[] {
  const unfence = action<Kip966State, BrokerAndLeaderChoice>("UnfenceBroker", {
    kind: "protocol",
    cites: ["published.kip-966-unfence-broker", "published.kip-966-elect-leader"],
    choices: eachBrokerAndLeader(config),
    guard: (state, { broker, elected }) =>
      !state.unfenced.includes(broker) &&
      brokerIn(state, broker).status === "RUNNING" &&
      listElectable(state.partition, planUnfencing(state, broker)).includes(elected),
    effect(draft, { broker, elected }) {
      applyBrokerChange(draft, planUnfencing(draft as Kip966State, broker), elected, config)
    },
  })

  const fence = action<Kip966State, BrokerAndLeaderChoice>("FenceBroker", {
    kind: "fault",
    cites: ["published.kip-966-fence-broker", "published.kip-966-elr", "published.kip-966-last-known-elr"],
    choices: eachBrokerAndLeader(config),
    guard: (state, { broker, elected }) =>
      state.counters.fenceBroker < config.fenceBrokerLimit &&
      state.unfenced.includes(broker) &&
      listElectable(state.partition, planFencing(state, broker, config)).includes(elected),
    effect(draft, { broker, elected }) {
      draft.counters.fenceBroker += 1
      applyBrokerChange(draft, planFencing(draft as Kip966State, broker, config), elected, config)
    },
  })

  return [unfence, fence]
}
