import { type Action, action } from "../../../engine/model.ts"
import type { KraftConfig } from "./config.ts"
import type { Actor } from "./define-actions.ts"
import { type KraftState, serverIds, serverIn, valueNames } from "./state.ts"

/** A client writes a value to a leader. Nobody writes the same value again, even if it is lost. */
export const clientRequest = (config: KraftConfig): Action<KraftState> =>
  action<KraftState, Actor & { readonly value: string }>("ClientRequest", {
    kind: "workload",
    cites: ["published.kraft-client-request"],
    choices: serverIds(config).flatMap((server) => valueNames(config).map((value) => ({ server, value }))),
    guard: (state, { server, value }) => serverIn(state, server).state === "Leader" && state.acked[value] === null,
    effect(draft, { server, value }) {
      const { log, currentEpoch: epoch } = serverIn(draft, server)
      log.push({ epoch, value })
      draft.acked[value] = false
    },
  })
