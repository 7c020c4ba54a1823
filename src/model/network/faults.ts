import type { Draft } from "immer"
import { type Action, action } from "../../engine/model.ts"
import { type Links, linkName, type ProcessName } from "./state.ts"

/** A state with links that can be cut, within a budget. */
export interface NetworkedState {
  readonly links: Links
  readonly budgets: Readonly<Record<string, number>>
}

/** The links that can be cut, and the components of the state that hold messages on them. */
export interface NetworkFaults<S extends NetworkedState> {
  readonly links: readonly { readonly from: ProcessName; readonly to: ProcessName }[]
  readonly channels: readonly (keyof S & string)[]
  /** What happens to the messages on a link that is cut. */
  readonly inFlight: "kept" | "dropped" | "either"
  /**
   * Called when a channel has lost messages. A connection that keeps messages in order cannot continue with a gap, so
   * it must be closed here.
   */
  readonly onLoss?: (draft: Draft<S>, from: ProcessName, to: ProcessName) => void
}

type Cut = { readonly from: ProcessName; readonly to: ProcessName; readonly inFlight: "kept" | "dropped" }

/** A link stops carrying messages in one direction. Messages on their way are kept for later, or lost. */
export function cutLink<S extends NetworkedState>({ links, channels, inFlight, onLoss }: NetworkFaults<S>): Action<S> {
  const choices: readonly Cut[] = links.flatMap(({ from, to }) =>
    (inFlight === "either" ? (["kept", "dropped"] as const) : ([inFlight] as const)).map((what) => ({
      from,
      to,
      inFlight: what,
    })),
  )
  return action<S, Cut>("CutLink", {
    kind: "fault",
    spends: "cuts",
    cites: ["network.cut", "network.fifo"],
    choices,
    guard: (state, { from, to, inFlight: what }) => {
      const { links: now } = state as unknown as NetworkedState
      if (now[linkName(from, to)] === false) return false
      // On a link without messages, dropping them equals keeping them, so only one of the two choices is offered.
      return inFlight !== "either" || what === "kept" || isBusy(state, channels, linkName(from, to))
    },
    effect: (draft, { from, to, inFlight: what }) =>
      breakLink(draft, { channels, ...(onLoss && { onLoss }) }, { from, to }, what),
  })
}

/** Breaks one link, and loses the messages on it where they are not kept. */
export function breakLink<S extends NetworkedState>(
  draft: Draft<S>,
  { channels, onLoss }: Pick<NetworkFaults<S>, "channels" | "onLoss">,
  { from, to }: Pick<Cut, "from" | "to">,
  inFlight: Cut["inFlight"],
): void {
  const { links } = draft as Draft<NetworkedState>
  links[linkName(from, to)] = false
  if (inFlight === "kept") return
  let isLost = false
  for (const key of channels) if (lose(draft, key, linkName(from, to))) isLost = true
  if (isLost) onLoss?.(draft, from, to)
}

/** A cut link carries messages again. */
export const healLink = <S extends NetworkedState>({ links }: Pick<NetworkFaults<S>, "links">): Action<S> =>
  action<S, { readonly from: ProcessName; readonly to: ProcessName }>("HealLink", {
    kind: "healing",
    cites: ["network.cut"],
    choices: links,
    guard: (state, { from, to }) => (state as unknown as NetworkedState).links[linkName(from, to)] === false,
    effect: (draft, { from, to }) => {
      const { links: now } = draft as Draft<NetworkedState>
      now[linkName(from, to)] = true
    },
  })

type AnyChannels = Record<string, Record<string, unknown[]> | undefined>

function isBusy(state: unknown, channels: readonly string[], link: string): boolean {
  for (const key of channels) if (((state as AnyChannels)[key]?.[link]?.length ?? 0) > 0) return true
  return false
}

/** Empties a channel. Returns whether it lost any message. */
function lose(draft: unknown, key: string, link: string): boolean {
  const channels = (draft as AnyChannels)[key]
  if (!channels?.[link]?.length) return false
  channels[link] = []
  return true
}
