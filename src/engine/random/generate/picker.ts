import type { Action } from "../../model.ts"
import type { PossibleSteps } from "../walk/walk.ts"

/** A source of random whole numbers, both ends of the range included; fast-check's Random is one. */
export interface RandomSource {
  nextInt(min: number, max: number): number
}

/** Picks the next step of a run, or returns undefined where none is possible. */
export type StepPicker = <T>(possible: PossibleSteps<T>) => T | undefined

/** Receives each action that a run tried, and whether it was possible. */
export type OnTried<S> = (action: Action<S>, isPossible: boolean) => void

/** Takes an action's number, and how many of its steps are possible. */
export type NoteTried = (number: number, many: number) => void

/** Reports an action when a run first tries it, and when it is first possible. Pickers try most actions at every step. */
export function newNoteTried<S>(actions: readonly Action<S>[], onTried: OnTried<S>): NoteTried {
  const tried = 1
  const possible = 2
  const known = new Uint8Array(actions.length)
  return (number, many) => {
    const now = many > 0 ? possible : tried
    if (now <= (known[number] as number)) return
    known[number] = now
    onTried(actions[number] as Action<S>, many > 0)
  }
}
