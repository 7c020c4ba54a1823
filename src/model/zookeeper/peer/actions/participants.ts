import type { EnsembleSetup } from "../../ensemble.ts"
import { peerIds } from "../peers.ts"

export interface LeaderAndLearner {
  readonly leader: number
  readonly learner: number
}

/** Every voter, as a possible leader, with every other server. */
export const leadersAndLearners = (ensemble: EnsembleSetup): readonly LeaderAndLearner[] =>
  peerIds(ensemble)
    .filter((leader) => leader <= ensemble.servers)
    .flatMap((leader) =>
      peerIds(ensemble)
        .filter((learner) => learner !== leader)
        .map((learner) => ({ leader, learner })),
    )

/** Every server, voters and observers. */
export const eachPeer = (ensemble: EnsembleSetup): readonly { readonly server: number }[] =>
  peerIds(ensemble).map((server) => ({ server }))

/** Every voter, as a possible leader. */
export const eachLeader = (ensemble: EnsembleSetup): readonly { readonly leader: number }[] =>
  Array.from({ length: ensemble.servers }, (_, index) => ({ leader: index + 1 }))
