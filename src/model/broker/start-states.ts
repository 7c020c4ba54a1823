import type { Draft } from "immer"
import { isFairIn, runFairly } from "../../engine/healing.ts"
import { trackerIfLarge } from "../../engine/incremental/step-tracker.ts"
import { applyEffect, initialState, type Model } from "../../engine/index.ts"
import { hasRules, newRulesError } from "../blame-rules.ts"
import type { Rules } from "../rules.ts"
import { newBroker } from "./actions/brokers/lifecycle.ts"
import type { Kafka } from "./config.ts"
import { noBroker } from "./ids.ts"
import type { BrokerId, DataPlane } from "./state.ts"

/** The states at which runs can start. */
export type ClusterStart = "cold" | "settled" | "created" | "returning" | "restarted"

/** The number of steps within which every cluster that can be configured comes to rest after a cold start. */
const settlingStepsMax = 20_000

/**
 * A client that requested metadata while some brokers were down does not know them. A real client requests it again after
 * metadata.max.age.ms. The model has no such timer, so this marks the metadata as stale. It returns the same state if no client
 * lacks a broker.
 */
export function withExpiredMetadata<S extends DataPlane>(state: S): S {
  const brokers = Object.values(state.metadata).flatMap((known) => known.brokers)
  const outdated = Object.entries(state.clients).filter(
    ([, { metadata }]) => metadata !== null && brokers.some((broker) => !metadata.brokers.includes(broker)),
  )
  if (outdated.length === 0) return state
  return applyEffect(state, (draft) => {
    for (const [name] of outdated) Object.assign(draft.clients[name] ?? {}, { stale: true })
  })
}

/**
 * Runs the protocol and the repairs until nothing changes. If a client's metadata then lacks a broker, it expires, and
 * a second run lets the client refresh it.
 */
export function runUntilSettled<S extends DataPlane>(model: Model<S>, rules: Rules, from: S): S {
  // `isFairIn({})` selects the protocol and all repairs. The engine's `heal` would run the same actions, but it obeys a step limit
  // that the shrinker lowers while it builds smaller clusters. The tracker only saves calls of guards.
  const actions = model.actions.filter(isFairIn({}))
  const limits = { tracker: trackerIfLarge(model) }
  const { state, settled, steps } = runFairly(actions, from, settlingStepsMax, limits)
  if (!settled && hasRules(rules))
    throw newRulesError(
      rules,
      `the cluster never finishes starting, even without faults: ${steps.at(-1)?.action} still happens after ${steps.length} steps. Set start=cold to see such a run`,
    )
  const expired = withExpiredMetadata(state)
  return expired === state ? state : runFairly(actions, expired, settlingStepsMax, limits).state
}

/**
 * The state at which runs start, from a model that starts cold. A cluster at rest is not written down; it is reached by
 * running the model. For `returning` and `restarted`, the other brokers settle without the first one, which is then
 * started. `returning` begins at that moment, and `restarted` after the cluster has settled again. `forgetBroker`
 * removes what else the mode keeps of the absent broker, such as its ZooKeeper client.
 */
export function computeStartState<S extends DataPlane>(
  start: ClusterStart,
  cold: Model<S>,
  { initialBrokers: [first = noBroker], replacedRules: rules }: Kafka,
  startBroker: (draft: Draft<S>, broker: BrokerId) => void,
  forgetBroker: (draft: Draft<S>, broker: BrokerId) => void = () => {},
): S {
  if (start === "cold") return initialState(cold)
  if (start === "settled" || start === "created") return runUntilSettled(cold, rules, initialState(cold))
  const others = applyEffect(initialState(cold), (draft) => {
    const brokers: Record<BrokerId, unknown> = draft.brokers
    brokers[first] = { ...newBroker(), status: "absent" }
    forgetBroker(draft, first)
  })
  const returning = applyEffect(runUntilSettled(cold, rules, others), (draft) => startBroker(draft, first))
  return start === "returning" ? returning : runUntilSettled(cold, rules, returning)
}
