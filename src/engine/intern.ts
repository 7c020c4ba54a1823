import { isPlainRecord } from "../support/collections.ts"

// Gives equal values equal numbers, for components.ts. It also has the tests for plain JSON data that the whole engine
// uses, and the messages for a value that is none, such as a `Map` in a state.

/** Gives each distinct value of plain JSON data a small number, from 1. Equal values get the same number. */
export interface ValueInterner {
  /** Returns 0 where the value is not plain JSON data. `explainNotPlain` says why. */
  idOf(value: unknown): number
}

/**
 * The order of keys does not matter, and the order of array items does. Parts get their numbers before the whole. The numbers
 * of frozen objects are remembered by identity, so in the next state only the changed parts are compared.
 */
export function newValueInterner(): ValueInterner {
  const byText = new Map<string, number>()
  const byObject = new WeakMap<object, number>()

  function idOf(value: unknown): number {
    if (typeof value !== "object" || value === null) {
      const text = textOf(value)
      return text === "" ? 0 : idOfText(text)
    }
    const known = byObject.get(value)
    if (known !== undefined) return known
    const text = Array.isArray(value) ? textOfArray(value) : textOfRecord(value)
    const id = text === "" ? 0 : idOfText(text)
    if (id !== 0 && Object.isFrozen(value)) byObject.set(value, id)
    return id
  }

  function idOfText(text: string): number {
    const known = byText.get(text)
    if (known !== undefined) return known
    const id = byText.size + 1
    byText.set(text, id)
    return id
  }

  /** The text of a part of a value: a primitive itself, and the number of an object. Empty where it is not plain data. */
  function textOf(value: unknown): string {
    if (typeof value === "string") return prefixLength(value)
    if (typeof value === "number") return Number.isFinite(value) ? `${value}` : ""
    if (typeof value === "boolean" || value === null) return `${value}`
    if (typeof value !== "object") return ""
    const id = idOf(value)
    return id === 0 ? "" : `#${id}`
  }

  function textOfArray(items: readonly unknown[]): string {
    let text = "["
    for (let i = 0; i < items.length; i += 1) {
      const part = textOf(items[i])
      if (part === "") return ""
      text += `${part},`
    }
    return `${text}]`
  }

  function textOfRecord(record: object): string {
    if (!isPlainRecord(record)) return ""
    let text = "{"
    for (const key of Object.keys(record).sort()) {
      const part = textOf(record[key])
      if (part === "") return ""
      text += `${prefixLength(key)}${part},`
    }
    return `${text}}`
  }

  return { idOf }
}

/** The length says where a string ends, which is quicker than to escape it. */
const prefixLength = (text: string): string => `${text.length}"${text}`

const advice: Readonly<Record<string, string>> = {
  "is a Set": ". Use an array with Quorate's set or bag: set.add(draft.messages, message)",
  "is a Map": ". Use a plain object, or an array with Quorate's set or bag",
}

/** Why a value cannot be in a state, and what to use instead. Null where it can. */
export function explainNotState(value: unknown, at: string, what = "a state"): string | null {
  const found = explainNotPlain(value, at)
  if (found === null) return null
  const instead = Object.entries(advice).find(([ending]) => found.endsWith(ending))?.[1] ?? ""
  return `${found}, but ${what} must be plain JSON data${instead}`
}

/** Whether `explainNotPlain` finds nothing. It is quicker, because it builds no paths. */
export function isPlainData(value: unknown): boolean {
  if (typeof value !== "object" || value === null)
    return value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value)
  if (Array.isArray(value)) return value.findIndex((item) => !isPlainData(item)) < 0
  if (!isPlainRecord(value)) return false
  for (const name in value) if (!isPlainData(value[name])) return false
  return true
}

/** Where and why a value is not plain JSON data (`brokers.1.log.0 is undefined`), or null where it is. */
export function explainNotPlain(value: unknown, at: string): string | null {
  if (value === null || typeof value === "string" || typeof value === "boolean") return null
  if (typeof value === "number") return Number.isFinite(value) ? null : `${at} is ${value}`
  if (typeof value !== "object") return `${at} is ${value === undefined ? "undefined" : `a ${typeof value}`}`
  if (!Array.isArray(value) && !isPlainRecord(value))
    return `${at} is a ${value.constructor?.name ?? "non-plain object"}`
  const entries: Iterable<readonly [string | number, unknown]> = Array.isArray(value)
    ? value.entries()
    : Object.entries(value)
  for (const [key, part] of entries) {
    const found = explainNotPlain(part, `${at}.${key}`)
    if (found !== null) return found
  }
  return null
}
