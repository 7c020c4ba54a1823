// Notices elections that cannot end. Behind a partial network partition, servers elect a leader that not enough of them
// reach, give it up, and elect it again. Each round has a new epoch or election round, so no state repeats. That is an
// outage, and no bug.

import { stepIdentity } from "../../engine/healing.ts"
import type { EnabledStep } from "../../engine/index.ts"
import type { KraftCluster } from "../../model/kraft/index.ts"

/** A server that has taken part in so many elections after one event is assumed to do so forever. */
const roundsMax = 6

/** A step that comes again in each round, and the number of steps before its second round. */
export interface EndlessElection<S> {
  readonly step: EnabledStep<S>
  readonly secondRound: number
}

/** Looks only at the last of the steps. `actions` are those that a server takes once in each election. */
export function findEndlessElection<S>(
  steps: readonly EnabledStep<S>[],
  actions: readonly string[],
): EndlessElection<S> | undefined {
  const step = steps.at(-1)
  if (step === undefined || !actions.includes(step.action)) return undefined
  const rounds = steps.flatMap((one, at) =>
    one.action === step.action && stepIdentity(one) === stepIdentity(step) ? at : [],
  )
  return rounds.length < roundsMax ? undefined : { step, secondRound: rounds[1] as number }
}

/**
 * Whether half or more of the processes of KRaft's quorum are down. Without pre-votes, the others then stand again and
 * again.
 */
export function lacksMajority(state: object): boolean {
  const controllers = Object.values((state as Partial<KraftCluster>).quorum ?? {})
  return controllers.length > 0 && 2 * controllers.filter(({ isUp }) => isUp).length <= controllers.length
}
