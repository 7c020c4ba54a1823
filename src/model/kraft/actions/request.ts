import type { Draft } from "immer"
import { type Action, type ActionDefinition, action, type Visible } from "../../../engine/model.ts"
import type { Decision } from "../controller/decision.ts"
import { append, newestVersion } from "../metadata-log.ts"
import type { KraftCluster, Metadata } from "../state.ts"

/** A request that leaves the metadata changed, within a budget. `after` is undefined where nobody would ask. */
export const request = <C>(
  name: string,
  budget: string,
  cites: readonly string[],
  choices: ActionDefinition<KraftCluster, C>["choices"],
  after: (metadata: Metadata, choice: C, state: Visible<KraftCluster>) => Decision | undefined,
  andThen: (draft: Draft<KraftCluster>, choice: C, before: Metadata, after: Metadata) => void = () => {},
): Action<KraftCluster> =>
  action<KraftCluster, C>(name, {
    kind: "workload",
    spends: budget,
    cites,
    choices,
    guard(state, choice) {
      const { metadata } = newestVersion(state)
      const next = after(metadata, choice, state)
      return typeof next === "object" && next !== metadata
    },
    effect(draft, choice) {
      const { metadata } = newestVersion(draft)
      const next = after(metadata, choice, draft)
      if (typeof next !== "object") return
      andThen(draft, choice, metadata, next)
      append(draft, next)
    },
  })
