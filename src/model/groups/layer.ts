import type { Draft } from "immer"
import { frozen } from "../../engine/data.ts"
import { changed } from "../../engine/draft/index.ts"
import { runFairly } from "../../engine/healing.ts"
import type { Action } from "../../engine/model.ts"
import { groupCoordinatorActions } from "./actions/coordinator.ts"
import { lifecycleActions, startConsumer } from "./actions/lifecycle.ts"
import { membershipActions } from "./actions/membership.ts"
import { recordActions } from "./actions/records.ts"
import { timeoutActions } from "./actions/timeouts.ts"
import { partitionsOfTopics } from "./config.ts"
import { changeConsumer } from "./consumer/process.ts"
import { type Grouped, type GroupWorld, idleConsumer } from "./state.ts"

// What a model needs to have a consumer group, whatever keeps its log.

export const groupComponents = {
  consumers: "each",
  connections: "each",
  groupCoordinators: "each",
  budgets: "each",
  history: "each",
} as const

export const groupActions = (world: GroupWorld): readonly Action<Grouped>[] =>
  [groupCoordinatorActions, timeoutActions, membershipActions, lifecycleActions, recordActions].flatMap((of) =>
    of(world),
  )

const each = <T>(keys: readonly (string | number)[], value: T): Record<string, T> =>
  Object.fromEntries(keys.map((key) => [key, value]))

/** No coordinator has loaded its log, and no consumer has started. */
export const beforeGroup = ({ config, names, log }: GroupWorld): Omit<Grouped, "budgets" | "history"> => ({
  ends: each(partitionsOfTopics(config), 0),
  consumers: each(names, idleConsumer("new")),
  connections: each(names, { number: 0, broker: null, calls: [], late: null, ids: 0 }),
  groupCoordinators: each(log.brokers, null),
})

/** Ends the setup of a group that never stops rebalancing. */
const settlingStepsMax = 5_000

/** The first consumers join one after another, and get their partitions. Races at the start need `starts: later`. */
export function withFirstConsumers<S extends Grouped>(world: GroupWorld, cold: S, actions: readonly Action<S>[]): S {
  const settling = actions.filter(({ kind, name }) => kind === "protocol" && name !== "AutoCommit")
  const atRest = (state: S): S => runFairly(settling, state, settlingStepsMax).state
  const started = (state: S, name: string): S =>
    changed(state, (draft) => changeConsumer(world, draft as Draft<Grouped>, name, (it) => startConsumer(world, it)))
  const first = world.names.filter((name) => world.config.consumers[name]?.starts === "first")
  let settled = atRest(frozen(cold))
  for (const name of first) settled = atRest(started(settled, name))
  return settled
}
