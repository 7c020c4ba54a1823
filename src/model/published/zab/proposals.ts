import type { ZabDraft, ZabProposal, ZabServerId } from "./state.ts"

/** Records a leader's proposals for properties, each one once, in order of epoch and zxid. */
export function logProposals(
  { proposalMsgsLog }: ZabDraft,
  server: ZabServerId,
  proposals: readonly ZabProposal[],
): void {
  const known = proposalMsgsLog[server] ?? []
  const fresh = proposals.filter((one) => !known.some((other) => isSame(one, other)))
  if (fresh.length > 0) proposalMsgsLog[server] = [...known, ...fresh].sort(byEpochAndZxid)
}

const isSame = (a: ZabProposal, b: ZabProposal): boolean => byEpochAndZxid(a, b) === 0

const byEpochAndZxid = (a: ZabProposal, b: ZabProposal): number =>
  a.epoch - b.epoch || a.zxid - b.zxid || a.data - b.data
