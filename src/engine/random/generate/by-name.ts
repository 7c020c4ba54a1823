// Makes the random decisions about an action depend on its name, and not on its position in the model. So a seed keeps
// its runs when actions are reordered, or when one is added that is never enabled.

import { mixBits } from "../../memo/hash.ts"
import { type Action, type ActionKind, sortByName } from "../../model.ts"
import type { RandomSource } from "./picker.ts"

/** An action as a picker knows it. */
export interface NamedAction {
  /** Its index among the actions of the model. */
  readonly number: number
  readonly kind: ActionKind
  /** The hash of its name. */
  readonly hash: number
}

const known = new WeakMap<object, readonly NamedAction[]>()

/** The actions for a picker, in the order of their names. So the order in which a model lists them changes no run. */
export function namedActions<S>(actions: readonly Action<S>[]): readonly NamedAction[] {
  const named =
    known.get(actions) ??
    sortByName(actions).map((one) => ({ number: actions.indexOf(one), kind: one.kind, hash: hashName(one.name) }))
  known.set(actions, named)
  return named
}

export const hashName = (name: string): number =>
  [...name].reduce((hash, letter) => mixHash(hash, letter.charCodeAt(0)), 1)

/**
 * Draws one random number for all actions. `mixHash` turns it into a number for each of them. So an action takes nothing from
 * the random source, and one more action leaves the numbers of all others the same.
 */
export const drawSalt = (random: RandomSource): number => random.nextInt(0, 2 ** 30 - 1)

/** 32 random bits, from a salt and the hash of a name. */
export const mixHash = (salt: number, hash: number): number => mixBits(salt ^ hash)

/** A whole number from 0 up to `count`, which is not included. The unsigned shift makes the hash non-negative. */
export const numberBelow = (count: number, salt: number, { hash }: NamedAction): number =>
  (mixHash(salt, hash) >>> 2) % count
