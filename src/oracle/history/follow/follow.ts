import type { Model } from "../../../engine/model.ts"
import { type Followed, type FollowOptions, newFollower, type WitnessStep } from "./follower.ts"
import type { Observer } from "./observer.ts"

/** How far a history could be explained. */
export interface FollowReport<S> {
  readonly verdict: Followed
  /** How many lines were explained. Where that is not all of them, this is the index of the first line that was not. */
  readonly explained: number
  /** The possible states after these lines. */
  readonly states: readonly S[]
  /** A run that explains these lines, if `keepsSteps` was set. */
  readonly witness: readonly WitnessStep[]
}

/** Whether some run of a model looks like a history, and if not, the first line that cannot be explained. */
export function follow<S extends object, L>(
  model: Model<S>,
  lines: Iterable<L>,
  observer: Observer<S, L>,
  options: FollowOptions = {},
): FollowReport<S> {
  const follower = newFollower(model, observer, options)
  let explained = 0
  let verdict: Followed = "explained"
  for (const line of lines) {
    verdict = follower.add(line)
    if (verdict !== "explained") break
    explained += 1
  }
  return { verdict, explained, states: follower.states(), witness: follower.witness() }
}
