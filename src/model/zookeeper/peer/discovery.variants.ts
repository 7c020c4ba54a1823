/** The older and the wrong rules for agreeing on an epoch. Each is off unless the configuration chooses it. */
import type { EnsembleSetup } from "../ensemble.ts"
import { serverOf } from "../servers.ts"
import type { ZooKeeperDraft } from "../state.ts"
import { peerOf } from "./peers.ts"

/** The epoch of a leader that can propose one that a server has accepted already. Null under the current rule. */
export function epochTooLow({ behaviour }: EnsembleSetup, own: number, accepted: readonly number[]): number | null {
  if (behaviour.epochChoice === "aboveAll") return null
  if (behaviour.epochChoice === "greatest") return Math.max(own, ...accepted)
  let epoch = own + 1
  for (const other of accepted) if (other > epoch) epoch = other + 1
  return epoch
}

/** A leader synchronises learners before a quorum has acknowledged its epoch. */
export const skipsEpochAcknowledgements = ({ behaviour }: EnsembleSetup): boolean =>
  behaviour.epochAcknowledgements === "none"

/** A leader accepts a follower whose history is longer than its own. */
export const acceptsLongerHistory = ({ behaviour }: EnsembleSetup): boolean => behaviour.historyCheck === "unchecked"

/** A server changed its epoch in memory before it wrote the file. */
export const setsEpochBeforeWriting = ({ behaviour }: EnsembleSetup): boolean => behaviour.epochFiles === "memoryFirst"

/** Such a server kept using an epoch that it could not write. */
export function keepUnwrittenEpoch(draft: ZooKeeperDraft, id: number, epoch: number): void {
  const server = serverOf(draft, id)
  peerOf(draft, id).acceptedOnDisk ??= server.acceptedEpoch
  server.acceptedEpoch = epoch
}

/** A mutant: a learner breaks its promise to a later leader. */
export const acceptsEarlierEpoch = ({ behaviour }: EnsembleSetup): boolean => behaviour.earlierEpoch === "accepted"
