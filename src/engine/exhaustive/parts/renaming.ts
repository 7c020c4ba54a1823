// Applies a permutation of symmetric members to the values of a state, for canon.ts.
//
// A model's symmetry declares, for each key of the state, up to three functions that rename members. For a record by
// broker such as `{ 1: { leader: 2 } }`, `entry` renames the name `1`, `value` renames inside `{ leader: 2 }`, and
// `whole` gets the entire record. The search may have split that record into components, so this file also applies
// those functions to single parts.

import { canonicalFormOf } from "../../canonical.ts"
import { isObject } from "../../data.ts"
import type { Image, Symmetry } from "../../model.ts"
import type { Parts, Split, Splits } from "../../splits/split.ts"
import { listPermutations, type MemberPermutation } from "./symmetry.ts"

type Rename = (value: unknown, image: Image) => unknown
type RenamingKind = "whole" | "entry" | "value"

/** What a permutation does to one key of the state. A function is missing where no symmetry has one. */
export type KeyRenaming = { readonly [K in RenamingKind]?: (value: unknown) => unknown }

/**
 * Combines the renamings that the symmetries give for a key. The empty permutation changes nothing, and serves to ask which functions
 * exist. The function of one symmetry also renames the members of another symmetry, with two exceptions. If the other has its own
 * function of that kind, its members would be renamed twice. If it shares a member with some symmetry, as nodes 1 to 3 and values 1 to
 * 2 do, that member would be ambiguous.
 */
export function renamingOf<S>(
  symmetries: readonly Symmetry<S>[],
  key: string,
  permutation: MemberPermutation,
): KeyRenaming {
  const functionOf = ({ renaming }: Symmetry<S>, kind: RenamingKind): Rename | undefined =>
    (renaming[key as keyof S] as Partial<Record<RenamingKind, Rename>> | undefined)?.[kind]
  const sharesMembers = (one: Symmetry<S>): boolean =>
    symmetries.some((other) => other !== one && other.members.some((member) => one.members.includes(member)))
  function imageFor(own: Symmetry<S>, kind: RenamingKind): Image {
    const isRenamed = (one: Symmetry<S>): boolean =>
      one === own || (functionOf(one, kind) === undefined && !sharesMembers(one))
    const images = new Map(permutation.flatMap((map, at) => (isRenamed(symmetries[at] as Symmetry<S>) ? [...map] : [])))
    return (part) => (images.has(part) ? images.get(part) : part) as typeof part
  }
  function combine(kind: RenamingKind): readonly (readonly [RenamingKind, (value: unknown) => unknown])[] {
    const steps = symmetries.flatMap((one) => {
      const rename = functionOf(one, kind)
      if (rename === undefined) return []
      const image = imageFor(one, kind)
      return [(value: unknown) => rename(value, image)]
    })
    return steps.length === 0 ? [] : [[kind, (value) => steps.reduce((renamed, step) => step(renamed), value)]]
  }
  return Object.fromEntries((["whole", "entry", "value"] as const).flatMap(combine))
}

/** The name of an item's image, in a set that splits by item. Undefined where the renaming does not turn one item into one. */
export function renameItem({ whole }: KeyRenaming, item: unknown): string | undefined {
  const images = whole === undefined ? [item] : whole([item])
  const form = Array.isArray(images) && images.length === 1 ? canonicalFormOf(images[0]) : undefined
  return form?.isPlain ? form.text : undefined
}

/** The image of the component at a path below its key. A function that expects more gets a record with only this part. */
export function renameComponent(renaming: KeyRenaming, [entry, field]: readonly string[], given: unknown): unknown {
  const { whole, value } = renaming
  const renamed = whole === undefined ? given : renameInside(whole, given, entry, field)
  if (entry === undefined) return renameEntries(renaming, renamed)
  return value === undefined ? renamed : renameInside(value, renamed, field)
}

function renameEntries({ entry, value }: KeyRenaming, record: unknown): unknown {
  if (!isObject(record) || (entry ?? value) === undefined) return record
  const renamed = (Array.isArray(record) ? [] : {}) as Parts
  for (const [name, part] of Object.entries(record))
    renamed[entry === undefined ? name : String(entry(name))] = value === undefined ? part : value(part)
  return renamed
}

function renameInside(
  rename: (value: unknown) => unknown,
  part: unknown,
  name?: string,
  ...rest: (string | undefined)[]
): unknown {
  if (name === undefined) return rename(part)
  function renamePart(value: unknown): unknown {
    const renamed = (rename({ [name as string]: value }) as Parts)[name as string]
    if (renamed !== undefined) return renamed
    throw new TypeError(
      `components splits this key, so the function gets ${name} alone and must keep its name. Remove the key from components`,
    )
  }
  return renameInside(renamePart, part, ...rest)
}

/**
 * Undoes splits that the engine has chosen where the renamings could not follow them: each function must get the whole value that
 * its author expects, and entries that swap places must split in the same way.
 */
export function fitSplitsTo<S>(symmetries: readonly Symmetry<S>[], splits: Splits): Splits {
  const permutations = listPermutations(symmetries)
  function fitSplit(key: string, split: Split): Split {
    const { whole, entry, value } = renamingOf(symmetries, key, [])
    if (whole !== undefined) return 0
    if (typeof split === "number" || (entry ?? value) === undefined) return split
    const names = Object.keys(split.parts)
    const keepsNames = (permutation: MemberPermutation): boolean => {
      const { entry = String } = renamingOf(symmetries, key, permutation)
      return names.every((name) => Object.hasOwn(split.parts, String(entry(name))))
    }
    if (!permutations.every(keepsNames)) return 0
    // All entries get the split of the first one. A `value` function needs each entry whole, so with one they all get 0.
    const [first = 0] = value === undefined ? Object.values(split.parts) : []
    return { ...split, parts: Object.fromEntries(names.map((name) => [name, first])) }
  }
  return Object.fromEntries(Object.entries(splits).map(([key, split]) => [key, fitSplit(key, split)]))
}
