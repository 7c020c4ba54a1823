import { isObject } from "../data.ts"
import { isPlainRecord } from "../intern.ts"
import { type Components, componentsOf, type Model } from "../model.ts"

/** The value of a component that is missing in a state. */
export const absent: unique symbol = Symbol("absent")
/** The value of an entry whose fields are components of their own. It says only that the entry exists. */
export const splitUp: unique symbol = Symbol("split up")

/**
 * A place in a state. It is either one component, or a record that splits into further places by name. An entry that
 * splits has a component too, which says whether the entry exists.
 */
export interface StatePlace {
  /** Counts the places of one catalogue. */
  readonly id: number
  /** `brokers.1`, also as a list. */
  readonly name: string
  readonly path: readonly string[]
  /** The place that contains it, or null for a key of the state. */
  readonly parent: StatePlace | null
  /** The number of its component in a row. -1 for a key that splits, as it always exists. */
  readonly slot: number
  /** How many times it can split further. 0 for a single component. */
  readonly levels: number
  readonly children: Map<string, StatePlace>
  /** How many of the children exist in the initial state. */
  initial: number
  /** The names of the children, in the order in which a record lists them. */
  names: readonly string[]
}

const levelsOf = { one: 0, each: 1, eachField: 2 } as const satisfies Record<Components<object>[never], number>

export const levelsFor = <S>(split: Components<S>[keyof S]): number => levelsOf[split]

/** How many components the initial state of a model has. */
export function countComponents<S extends object>(model: Model<S>): number {
  const { initial } = model
  const components = componentsOf(model)
  const below = (value: unknown, levels: number): number =>
    levels > 0 && isPlainRecord(value)
      ? Object.values(value).reduce((sum: number, part) => sum + 1 + below(part, levels - 1), 0)
      : 0
  const keys = Object.keys(components) as (keyof S)[]
  return keys.reduce(
    (sum, key) => sum + (components[key] === "one" ? 1 : below(initial[key], levelsFor(components[key]))),
    0,
  )
}

export function newPlace(
  id: number,
  name: string,
  parent: StatePlace | null,
  slot: number,
  levels: number,
): StatePlace {
  const path = [...(parent?.path ?? []), name]
  return { id, name: path.join("."), path, parent, slot, levels, children: new Map(), initial: 0, names: [] }
}

/** The record at a place that splits. Undefined where the value is not a record, as it is then kept whole. */
export function partsOf({ levels }: StatePlace, value: unknown): Readonly<Record<string, unknown>> | undefined {
  return levels > 0 && isPlainRecord(value) ? value : undefined
}

/** The part of a value with a name, or `absent`. */
export function partIn(value: unknown, name: string): unknown {
  return isObject(value) && Object.hasOwn(value, name) ? (value as Readonly<Record<string, unknown>>)[name] : absent
}

/**
 * Adds a child to a place. The order of the names does not depend on when each was first met: numbers come first, as
 * JavaScript lists them first too, then the names of the initial state in their order, then all others alphabetically.
 */
export function addChild(place: StatePlace, name: string, child: StatePlace): void {
  place.children.set(name, child)
  const ranks = new Map([...place.children.keys()].slice(0, place.initial).map((key, rank) => [key, rank]))
  const rank = (key: string): number => (isIndex(key) ? -1 : (ranks.get(key) ?? ranks.size))
  place.names = [...place.children.keys()].sort(
    (a, b) => rank(a) - rank(b) || (isIndex(a) ? Number(a) - Number(b) : a < b ? -1 : 1),
  )
}

const isIndex = (name: string): boolean => /^(?:0|[1-9]\d{0,8})$/.test(name)
