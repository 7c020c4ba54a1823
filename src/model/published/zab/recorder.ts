import type { ZabDraft, ZabServerId, ZabView } from "./state.ts"

/**
 * Records the action and its servers, at the end of every effect. Only FilterNonexistentMessage does not record itself.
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
