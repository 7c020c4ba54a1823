import { isPlainRecord } from "../../support/collections.ts"
import { componentsOf, type Model } from "../model.ts"
import { byItem, countItems } from "./items.ts"

/**
 * How a place in the state splits into components. 0 keeps it whole. A larger number splits a record by whatever names it has, that
 * many levels deep. `byItem` splits a set or a bag. Any split suits any value, because a value that does not fit is kept whole.
 */
export type Split = number | Shape

/** A record with exactly these names, or an array with exactly these indices. */
export interface Shape {
  readonly isArray: boolean
  readonly parts: Readonly<Record<string, Split>>
}

/** By key of the state. */
export type Splits = Readonly<Record<string, Split>>

export type Parts = Record<string, unknown>

/** The parts of a value that fits a split. Undefined where the value is kept whole. */
export function partsOf(split: Split, value: unknown): Readonly<Parts> | undefined {
  if (split === byItem) return countItems(value)
  if (typeof split === "number") return split > 0 && isPlainRecord(value) ? value : undefined
  const names = Object.keys(split.parts)
  if (split.isArray) return Array.isArray(value) && value.length === names.length ? (value as never) : undefined
  const fits = isPlainRecord(value) && Object.keys(value).length === names.length
  return fits && names.every((name) => Object.hasOwn(value, name)) ? value : undefined
}

export const splitOfPart = (split: Split, name: string): Split =>
  typeof split === "number" ? Math.max(0, split - 1) : (split.parts[name] as Split)

export const isArrayShape = (split: Split): boolean => typeof split !== "number" && split.isArray

const levels = { one: 0, each: 1, eachField: 2 } as const

/** The splits that a model's `components` names. All other keys are whole. */
export function declaredSplits<S extends object>(model: Pick<Model<S>, "initial" | "components">): Splits {
  const components = Object.entries<keyof typeof levels>(componentsOf(model))
  return Object.fromEntries(components.map(([key, split]) => [key, levels[split]]))
}

/** Whether `components` splits a key. Its value must then always be a record, so the key needs no component of its own. */
export const isDeclaredSplit = <S extends object>({ components }: Pick<Model<S>, "components">, key: string): boolean =>
  (components?.[key as keyof S] ?? "one") !== "one"

/** How many components a state has that hold values. */
export function countComponents(splits: Splits, state: object): number {
  const below = (split: Split, value: unknown): number =>
    Object.entries(partsOf(split, value) ?? {}).reduce(
      (sum, [name, part]) => sum + 1 + below(splitOfPart(split, name), part),
      0,
    )
  return Object.entries(splits).reduce(
    (sum, [key, split]) => sum + (split === 0 ? 1 : below(split, (state as Parts)[key])),
    0,
  )
}

/** For splits that were read from a file. */
export const isSplits = (value: unknown): value is Splits => isPlainRecord(value) && Object.values(value).every(isSplit)

function isSplit(value: unknown): boolean {
  if (!isPlainRecord(value)) return value === byItem || value === 0 || value === 1 || value === 2
  return typeof value.isArray === "boolean" && isSplits(value.parts)
}
