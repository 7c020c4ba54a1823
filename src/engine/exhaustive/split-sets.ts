// Chooses the sets and bags that a search splits by item, so that each possible item is a component of its own.
//
// Take a set of messages in flight. Kept whole, every new combination of messages is a new value, and every action that
// reads the set misses the memo. Split by item, `set.has(messages, m)` reads only the component of `m`. Like any split,
// this changes only how often the model's code runs, and never a result.
//
// It pays if the actions use only the functions of `set` and `bag`. It also pays with a symmetry of many permutations,
// which then move components instead of renaming and sorting each new set.

import { groupBy } from "../../support/collections.ts"
import { SearchInterruption } from "../../support/errors.ts"
import { canonicalFormOf } from "../canonical.ts"
import { set } from "../collections.ts"
import { stopOutside } from "../constraint.ts"
import { isObject, sameData } from "../data.ts"
import { type ChoiceBounds, chooseBounds } from "../memo/choice-ranges.ts"
import { withSlots } from "../memo/row-capacity.ts"
import { newRowModel, type RowModel } from "../memo/row-model.ts"
import type { Model, Symmetry } from "../model.ts"
import { newSeededChoice } from "../seeded-choice.ts"
import type { TrialRuns } from "../splits/infer.ts"
import { byItem, countItems, itemNamed } from "../splits/items.ts"
import type { Split, Splits } from "../splits/split.ts"
import { isSameRow } from "./parts/path.ts"
import { renameItem, renamingOf } from "./parts/renaming.ts"
import { countPermutations, listPermutations } from "./parts/symmetry.ts"

/** A set with fewer different items in the trial runs has few values, so it stays whole. */
const itemsMin = 4
/** Each item is in every row. With more than so many in all sets, a search begins again and keeps them whole. */
const itemsMax = 1_024
/** `watchItems` allows so many evaluations beyond its limit for each state, because at the start of a search nearly everything is new. */
const spareEvaluations = 5_000
/** With fewer permutations, a set that the actions read whole is quicker to rename than to split. */
const permutationsMin = 6
/** The steps in which a search looks for an action that reads a set whole. */
const probeSteps = 60

type Path = readonly string[]

/** `splits` must already fit the symmetries. */
export function splitSets<S extends object>(
  model: Model<S>,
  splits: Splits,
  symmetries: readonly Symmetry<S>[],
  { states }: TrialRuns<S>,
): Splits {
  const valuesAt = (path: Path): readonly unknown[] => [
    ...new Set(
      states.map((state) =>
        path.reduce<unknown>((part, name) => (isObject(part) ? Reflect.get(part, name) : null), state),
      ),
    ),
  ]
  const candidates = mapWholePlaces(splits, (path, split) =>
    isVariedSet(valuesAt(path)) && canRenameItems(symmetries, path, valuesAt(path)) ? byItem : split,
  )
  const isRenamed = ([key = ""]: Path): boolean => renamingOf(symmetries, key, []).whole !== undefined
  const paysAnyway = (path: Path): boolean => countPermutations(symmetries) >= permutationsMin && isRenamed(path)
  const unsure = listItemPaths(candidates).filter((path) => !paysAnyway(path))
  if (unsure.length === 0) return candidates
  // If an action reads one set whole, it runs in most states anyway, and the other sets gain little.
  if (!isAnyReadWhole(model, candidates, unsure)) return candidates
  return mapWholePlaces(candidates, (path, split) => (paysAnyway(path) ? split : 0))
}

/** Replaces the split of each place that is whole or splits by item. */
function mapWholePlaces(splits: Splits, change: (path: Path, split: Split) => Split, above: Path = []): Splits {
  function changeAt(path: Path, split: Split): Split {
    if (typeof split !== "number") return { ...split, parts: mapWholePlaces(split.parts, change, path) }
    return split === 0 || split === byItem ? change(path, split) : split
  }
  return Object.fromEntries(Object.entries(splits).map(([name, split]) => [name, changeAt([...above, name], split)]))
}

export const listItemPaths = (splits: Splits): readonly Path[] =>
  Object.entries(splits).flatMap(([name, split]): readonly Path[] => {
    if (typeof split === "number") return split === byItem ? [[name]] : []
    return listItemPaths(split.parts).map((path) => [name, ...path])
  })

export const withWholeSets = (splits: Splits): Splits => mapWholePlaces(splits, () => 0)

/** Ends a search whose sets have too many different items to split by item. */
export class FasterWithWholeSets extends SearchInterruption {}

/**
 * Throws `FasterWithWholeSets` if splitting by item turns out badly: there are too many items, or the model's code has
 * run far more often than it would without a memo. That can happen because each new item invalidates the cached results
 * that list all items. Returns a function that ends the watch.
 */
export function watchItems<S extends object>(
  { catalogue, transitions }: RowModel<S>,
  countStates: () => number,
): () => void {
  let items = 0
  let isWatching = true
  let isOver = false
  catalogue.onChange(({ split, slot }, what) => {
    // A selection, which has slot -1, is told of the same new item as its set. Only the set counts it.
    if (!isWatching || split !== byItem || slot < 0 || what !== "component") return
    items += 1
    isOver ||=
      items > itemsMax ||
      transitions.memo.counts.evaluations > spareEvaluations + 2 * transitions.queryCount * countStates()
    if (isOver) throw new FasterWithWholeSets()
  })
  return () => {
    isWatching = false
    // The model's code may have caught the error.
    if (isOver) throw new FasterWithWholeSets()
  }
}

/** Items lose the order of their keys when a set splits. So they must already have that which `set.add` gives them. */
function isVariedSet(values: readonly unknown[]): boolean {
  if (!values.every((value) => countItems(value) !== undefined)) return false
  const texts = new Set([...new Set((values as readonly unknown[][]).flat())].map((item) => JSON.stringify(item)))
  return texts.size >= itemsMin && [...texts].every((text) => canonicalFormOf(itemNamed(text)).text === text)
}

/**
 * Whether each renaming leaves the set alone, or renames its items one by one and sorts them. One that does not sort is for a list
 * whose order counts, and which was sorted only by chance. So the renaming also gets all items in reverse order, with the
 * permutation that changes nothing.
 */
function canRenameItems<S>(
  symmetries: readonly Symmetry<S>[],
  [key = "", below]: Path,
  values: readonly unknown[],
): boolean {
  const { whole, entry, value } = renamingOf(symmetries, key, [])
  if ((entry ?? value) !== undefined) return false
  if (whole === undefined) return true
  const permutations = listPermutations(symmetries)
  function isAlike(items: unknown, at: number): boolean {
    // The first list gets permutation 0, which changes nothing. The others get the permutations from the last one backwards.
    const renaming = renamingOf(symmetries, key, permutations.at(-(at % permutations.length)) ?? [])
    const counts: Record<string, number> = {}
    for (const name of (items as readonly unknown[]).map((item) => String(renameItem(renaming, item))))
      counts[name] = (counts[name] ?? 0) + 1
    return sameData(counts, countItems(renaming.whole?.(items)))
  }
  try {
    const reversed = set.of(values.flat()).reverse()
    return below === undefined && [reversed, ...values.slice(0, probeSteps)].every(isAlike)
  } catch {
    // The search reports the error, if it gets this far.
    return false
  }
}

/**
 * Whether an action reads one of the sets whole in a short run, which tries one step of each action in each state. An error counts
 * too, and the search reports it.
 */
function isAnyReadWhole<S extends object>(model: Model<S>, splits: Splits, paths: readonly Path[]): boolean {
  const rowModel = newRowModel(stopOutside(model), [], { splits })
  const places = paths.map((path) => rowModel.catalogue.places.find((place) => sameData(place.path, path)))
  const below = newSeededChoice()
  const initial: Int32Array = new Int32Array(0)
  let row = initial
  try {
    for (let step = 1; step <= probeSteps && !places.some((place) => place?.wasReadWhole); step += 1) {
      const successors = rowModel.enabledSteps.flatMap((steps) => {
        const count = steps.find(row)
        return count === 0 ? [] : [rowAfterStep(rowModel, row, steps.found.all[below(count)] as number)]
      })
      const changed = successors.filter((next) => !isSameRow(next, row))
      row = changed[below(changed.length)] ?? initial
    }
  } catch {
    return true
  }
  return places.some((place) => place?.wasReadWhole)
}

function rowAfterStep<S extends object>(
  { effects, catalogue }: RowModel<S>,
  row: Int32Array,
  step: number,
): Int32Array {
  effects.find(row, step)
  const next = withSlots(row, catalogue.slots.length).slice()
  const { all } = effects.written
  for (let at = effects.from; at < effects.to; at += 2) next[all[at] as number] = all[at + 1] as number
  return next
}

/**
 * Divides the choices of an action into ranges that are memoized separately. Each range lists all choices again, so
 * this is done only for actions that find their choices with `where`.
 */
export function divideChoices<S extends object>(
  model: Model<S>,
  splits: Splits,
  { steps }: TrialRuns<S>,
): ChoiceBounds {
  const { enabledSteps, recorder } = newRowModel(model, [], { splits })
  function usesWhere(action: string): boolean {
    // Lists the action's steps in the initial state. A call of `where` then shows as a listed selection, which is a place with slot -1.
    enabledSteps[model.actions.findIndex(({ name }) => name === action)]?.find(new Int32Array(0))
    return [...recorder.listed].some(({ split, slot }) => split === byItem && slot < 0)
  }
  const divided = [...groupBy(steps, ({ action }) => action)].filter(([action]) => usesWhere(action))
  return new Map(divided.map(([action, some]) => [action, chooseBounds(some.map(({ choice }) => choice))]))
}
