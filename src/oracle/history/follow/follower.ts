// Follows a model along a history (trace validation), by keeping the set of states that the model can be in.
//
// Hidden steps make that set large, because any of them may have happened before any line. So the follower tracks the
// complete set only while it is small. Otherwise it tries each line `quick`ly, with a few likely states, and keeps the
// lines since the last complete set. If the quick attempt fails, it replays those lines `thorough`ly from that set. So
// "explained" has a real run behind it, and "impossible" means that every run was ruled out.

import type { Model, Step } from "../../../engine/model.ts"
import { initialState } from "../../../engine/walk.ts"
import { checkOptionNames } from "../../../support/known-options.ts"
import type { Observer } from "./observer.ts"
import { newStateFinder, type PossibleState } from "./possible-states.ts"

/**
 * The result of checking a line:
 * - `explained`: some run of the model matches all lines so far;
 * - `impossible`: none does;
 * - `undecided`: there are too many possible states to tell.
 */
export type Followed = "explained" | "impossible" | "undecided"

/** A step of a run that explains a history. */
export interface WitnessStep extends Step {
  /** The index of the line that the step explains, or that made a hidden step necessary. */
  readonly line: number
  readonly isHidden: boolean
}

export interface FollowOptions {
  /** The maximum number of possible states at one line, hidden steps included. 20,000 by default. */
  readonly statesMax?: number
  /** The maximum number of lines that are kept for a second, `thorough` pass. 20,000 by default. */
  readonly linesMax?: number
  /** Whether to keep the steps for `witness`. This takes memory for every line. */
  readonly keepsSteps?: boolean
}

/** Checks a history against a model, one line at a time. */
export interface Follower<S, L> {
  /** Explains the next line. A line that is not explained leaves the follower where it was. */
  add(line: L): Followed
  /** The states that explain the lines so far. There may be others, unless a line was impossible. */
  states(): readonly S[]
  /** A run that explains the lines so far. Empty without `keepsSteps`. */
  witness(): readonly WitnessStep[]
}

/** All possible states are followed line by line while there are no more than this. */
const fewStates = 32
/** The limit within one line. It is higher because hidden steps add states that the line then rules out. */
const fewWithHiddenSteps = 8 * fewStates

/** After this many lines, the follower checks whether only a few states are left. */
const linesBetween = 256

/**
 * The incremental form of `follow`: tracks the states that a model can be in after each line. Each line gets a `quick` pass first. If that
 * fails, all lines since the last complete set of states are checked again with every hidden step, so that "impossible" is final.
 */
export function newFollower<S extends object, L>(
  model: Model<S>,
  observer: Observer<S, L>,
  options: FollowOptions = {},
): Follower<S, L> {
  checkOptionNames("follow", options, { statesMax: true, linesMax: true, keepsSteps: true })
  const { statesMax = 20_000, linesMax = 20_000, keepsSteps = false } = options
  const finder = newStateFinder(model, observer, { keepsSteps })
  let states: readonly PossibleState<S>[] = [{ state: initialState(model), last: undefined }]
  /** All states that were possible before the kept lines; undefined where they are not known. */
  let sure: readonly PossibleState<S>[] | undefined = states
  /** The lines since `sure`, which have only been explained quickly. */
  let kept: L[] = []
  let count = 0
  let nextCheck = linesBetween

  /** All states after the kept lines; undefined where there are too many. */
  function allStates(most = statesMax): readonly PossibleState<S>[] | undefined {
    let all = sure
    for (const [index, line] of kept.entries()) {
      if (all === undefined || all.length === 0) return all
      all = finder.after(all, line, count - kept.length + index, "thorough", most)
    }
    return all
  }

  function startFrom(all: readonly PossibleState<S>[] | undefined): void {
    sure = all
    kept = []
    nextCheck = linesBetween
  }

  /**
   * Runs after a quick pass has explained a line. It moves `sure` forward and forgets the kept lines if the observer
   * says that only one state is possible, if a thorough pass finds only a few, or if too many lines are kept.
   */
  function tidy(quick: readonly PossibleState<S>[]): void {
    if (observer.isSettled !== undefined) {
      const [only] = quick
      if (quick.length === 1 && only !== undefined && observer.isSettled(only.state)) startFrom(quick)
    } else if (kept.length >= nextCheck) {
      nextCheck *= 2
      const all = allStates(fewWithHiddenSteps)
      if (all !== undefined) startFrom(all)
    }
    if (kept.length >= linesMax) startFrom(allStates())
  }

  /** Follows all possible states. Returns nothing where there are too many of them, or where a short witness is wanted. */
  function followAll(line: L): Followed | undefined {
    if (keepsSteps || observer.isSettled !== undefined || kept.length > 0) return undefined
    if (sure === undefined || sure.length > fewStates) return undefined
    const all = finder.after(sure, line, count - 1, "thorough", fewWithHiddenSteps)
    if (all === undefined) return undefined
    if (all.length === 0) return "impossible"
    sure = all
    // `states` is where the next quick pass starts, so a single state is enough once there are many.
    states = all.length > fewStates ? all.slice(0, 1) : all
    return "explained"
  }

  return {
    add(line) {
      count += 1
      const verdict = followAll(line)
      if (verdict === "impossible") count -= 1
      if (verdict !== undefined) return verdict
      kept.push(line)
      const quick = finder.after(states, line, count - 1, "quick", statesMax)
      if (quick !== undefined && quick.length > 0) {
        states = quick
        tidy(quick)
        return "explained"
      }
      const all = allStates()
      if (all !== undefined && all.length > 0) {
        states = all.slice(0, fewStates)
        startFrom(all)
        return "explained"
      }
      kept.pop()
      count -= 1
      if (all === undefined) return "undecided"
      // After an impossible line, `states()` gives all the states that were possible before it.
      states = allStates() ?? states
      return "impossible"
    },
    states: () => states.map(({ state }) => state),
    witness: () => buildWitness(states[0]),
  }
}

function buildWitness<S>(end: PossibleState<S> | undefined): readonly WitnessStep[] {
  const steps: WitnessStep[] = []
  for (let last = end?.last; last !== undefined; last = last.before.last)
    steps.push({ ...last.step, line: last.line, isHidden: last.isHidden })
  return steps.reverse()
}
