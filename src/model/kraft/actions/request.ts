import type { Draft } from "immer"
import { type Action, type ActionDefinition, action, type Visible } from "../../../engine/model.ts"
import type { ControllerDecision } from "../controller/decision.ts"
import { append, newestVersion } from "../metadata-log.ts"
import type { KraftCluster, MetadataImage } from "../state.ts"

/**
 * Builds the action for an administrator's request, which spends one unit of `budget`. `after` returns the new
 * metadata, an error, or undefined if the request makes no sense in this state. The action is possible only if the
 * metadata changes. `andThen` makes further changes to the state before the controller appends the new metadata.
 */
export const adminRequestAction = <C>(
  name: string,
  budget: string,
  cites: readonly string[],
  choices: ActionDefinition<KraftCluster, C>["choices"],
  after: (metadata: MetadataImage, choice: C, state: Visible<KraftCluster>) => ControllerDecision | undefined,
  andThen: (draft: Draft<KraftCluster>, choice: C, before: MetadataImage, after: MetadataImage) => void = () => {},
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
