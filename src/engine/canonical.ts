// Finds the canonical form of small values that come again and again, such as messages and choices.
//
// A trie leads from the names and values of a record, in the order in which it lists them, to its form. So a known value costs two
// look-ups a field, and no text is built for it.

import { isPlainRecord } from "../support/collections.ts"
import { isObject, toCanonicalJson } from "./data.ts"
import { draftNodeOf } from "./draft/draft-node.ts"
import { isPlainData } from "./intern.ts"

export interface CanonicalForm {
  /** An equal value, frozen and with sorted keys. */
  readonly value: unknown
  /** Identifies the value only if that is plain data. */
  readonly text: string
  readonly isPlain: boolean
}

interface TrieNode {
  next: Map<unknown, TrieNode> | undefined
  form: CanonicalForm | undefined
}

/** Beyond so many nodes, the tries begin again. No result depends on that. */
const nodesMax = 200_000

const newNode = (): TrieNode => ({ next: undefined, form: undefined })
let roots = { records: newNode(), arrays: newNode(), others: newNode() }
let nodes = 0
/** The forms by their `value`, so that a value which is canonical already needs no walk through a trie. */
const forms = new Map<unknown, CanonicalForm>()

/**
 * The canonical form of a value, which may be a draft or a view. A value that is not plain data, such as a `Map`, is not converted, so
 * that a state which contains it is still rejected later.
 */
export function canonicalFormOf(given: unknown): CanonicalForm {
  const known = forms.get(given)
  if (known !== undefined) return known
  if (nodes > nodesMax) forgetAll()
  const draft = isObject(given) ? draftNodeOf(given) : undefined
  // An unchanged draft is read through its original (`base`), because reading its proxy would make a draft of each part.
  const value = draft?.isModified === false ? draft.base : given
  let node: TrieNode
  if (Array.isArray(value)) {
    node = roots.arrays
    for (const item of value) node = follow(node, canonicalValueOf(item))
  } else if (isPlainRecord(value)) {
    node = roots.records
    for (const name in value) node = follow(follow(node, name), canonicalValueOf(value[name]))
  } else node = follow(roots.others, value)
  node.form ??= newForm(value)
  return node.form
}

export const isCanonical = (value: object): boolean => forms.has(value)

/** What orders values canonically: numbers come first and by size, and the rest by their text. */
export type Rank = number | string

export const rankOf = (value: unknown): Rank => (typeof value === "number" ? value : canonicalFormOf(value).text)

export function compareRanks(a: Rank, b: Rank): number {
  if (typeof a === "number" && typeof b === "number") return a - b
  if (typeof a === "number" || typeof b === "number") return typeof a === "number" ? -1 : 1
  return a < b ? -1 : a > b ? 1 : 0
}

const canonicalValueOf = (value: unknown): unknown => (isObject(value) ? canonicalFormOf(value).value : value)

function follow(node: TrieNode, key: unknown): TrieNode {
  node.next ??= new Map()
  const known = node.next.get(key)
  if (known !== undefined) return known
  const next = newNode()
  node.next.set(key, next)
  nodes += 1
  return next
}

function newForm(given: unknown): CanonicalForm {
  const value = copyCanonically(given)
  const form = { value, text: toCanonicalJson(value), isPlain: isPlainData(value) }
  forms.set(value, form)
  return form
}

function copyCanonically(value: unknown): unknown {
  if (Array.isArray(value)) return Object.freeze(Array.from(value, canonicalValueOf))
  if (!isPlainRecord(value)) return value
  const names = Object.keys(value).sort()
  return Object.freeze(Object.fromEntries(names.map((name) => [name, canonicalValueOf(value[name])])))
}

function forgetAll(): void {
  roots = { records: newNode(), arrays: newNode(), others: newNode() }
  nodes = 0
  forms.clear()
}
