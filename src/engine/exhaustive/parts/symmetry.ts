// Decides whether symmetry reduction is sound for a model and its properties, and lists the permutations of the model's
// interchangeable members. canon.ts applies them to rows.

import { QuorateError } from "../../../support/errors.ts"
import type { Model, Symmetry } from "../../model.ts"
import type { Property } from "../../property.ts"

/** Each permutation is tried for each state, so more than this would be too slow. */
const permutationsMax = 5_040

/** Why symmetry cannot be used for a model and these properties, or null where it can. */
export function explainAsymmetry<S extends object>(
  { name, symmetry }: Model<S>,
  properties: readonly Property<S>[],
): string | null {
  if (symmetry === undefined) return `the model ${name} does not declare which of its members are interchangeable`
  if ("none" in symmetry) return symmetry.none
  const named = properties.find(({ individual }) => individual !== undefined)
  if (named !== undefined) return `property ${named.name} distinguishes members: ${named.individual}`
  const liveness = properties.find(({ kind }) => kind === "afterHealing" || kind === "leadsTo")
  if (liveness !== undefined)
    return `property ${liveness.name} is about fair runs, and symmetry hides which member takes a step, so fairness cannot be checked`
  const size = countPermutations(symmetry)
  if (size <= permutationsMax) return null
  return `there are ${size} permutations of ${symmetry.map(({ of }) => of).join(" and ")}, more than ${permutationsMax}`
}

/** By symmetry: the image of each of its members. */
export type MemberPermutation = readonly ReadonlyMap<unknown, unknown>[]

/** Every combination of permutations of all symmetries. The first changes nothing. */
export const listPermutations = <S>(symmetries: readonly Symmetry<S>[]): readonly MemberPermutation[] =>
  symmetries.reduce<readonly MemberPermutation[]>(
    (all, { members }) => {
      const maps = permutations(members).map((images) => new Map(members.map((member, at) => [member, images[at]])))
      return all.flatMap((one) => maps.map((map) => [...one, map]))
    },
    [[]],
  )

export const countPermutations = <S>(symmetries: readonly Symmetry<S>[]): number =>
  symmetries.reduce((product, { members }) => product * factorial(members.length), 1)

function permutations<T>(items: readonly T[]): readonly (readonly T[])[] {
  if (items.length < 2) return [items]
  return items.flatMap((item, at) => permutations(items.toSpliced(at, 1)).map((rest) => [item, ...rest]))
}

const factorial = (number: number): number => (number < 2 ? 1 : number * factorial(number - 1))

/** The symmetries of a model. Fails with BAD_MODEL where it has none. */
export function symmetriesOf<S extends object>({ name, symmetry }: Model<S>): readonly Symmetry<S>[] {
  if (symmetry === undefined || "none" in symmetry) throw new QuorateError("BAD_MODEL", `model ${name} has no symmetry`)
  return symmetry
}
