import type { ZabDraft, ZabServerId, ZabView } from "./state.ts"

/**
 * Records the action and its servers, at the end of every effect. Only FilterNonexistentMessage does not record itself.
 * The recorder is a variable of the TLA+ specification of Zab. Its counters bound the search. The last action (`pc`)
 * decides nothing, but TLC tells states apart by it, so the port keeps it to count the same states.
 */
export function record({ recorder }: ZabDraft, name: string, ...servers: ZabServerId[]): void {
  recorder.pc = [name, ...servers]
}

/** Records the longest history after a leader has accepted a request. */
export function recordRequest({ recorder, servers }: ZabDraft): void {
  recorder.nTransaction = Math.max(...Object.values(servers).map(({ history }) => history.length))
  recorder.nClientRequest += 1
}

/** Records the highest epoch that any server has accepted. */
export function recordEpoch({ recorder, servers }: ZabDraft): void {
  recorder.maxEpoch = Math.max(...Object.values(servers).map(({ acceptedEpoch }) => acceptedEpoch))
}

export const isWithin = (
  { recorder }: ZabView,
  name: "nTimeout" | "nTransaction" | "nRestart",
  bound: number,
): boolean => recorder[name] < bound
