// Wraps each function of a user's module in `markCalls`, which records its label while it runs. So the main thread can
// name the function that hangs or calls `process.exit`.
import { isObject } from "../../engine/data.ts"
import { isPlainRecord, mapValues } from "../../support/collections.ts"
import { markCalls, type UserFunction } from "../process/module-host.ts"

/** Copies a module's validated exports, so that an error can name the function that exits or never returns. Data stays as it is. */
export const watchExports = <T extends object>(exported: T): T => watchMembers(exported, (key) => key)

/** Replaces the functions of an object. They keep the original as `this`. */
function watchMembers<T extends object>(owner: T, labelOf: (key: string) => string): T {
  const members = listKeys(owner).map((key) => {
    const value: unknown = Reflect.get(owner, key)
    if (typeof value !== "function") return [key, watchGroup(key, value)]
    const marked = markCalls(labelOf(key), value as UserFunction, owner)
    return [key, key === "parts" ? watchParts(labelOf(key), marked) : marked]
  })
  return { ...owner, ...Object.fromEntries(members) }
}

function watchGroup(key: string, value: unknown): unknown {
  if (!isObject(value)) return value
  if (key === "rules") return watchMembers(value, (name) => `rule ${name}`)
  if (key === "story") return watchMembers(value, (name) => `story.${name}`)
  if (key === "symmetry" && Array.isArray(value)) return value.map(watchSymmetry)
  if (key === "model") return watchNamed("model", value)
  if (key === "properties" && Array.isArray(value)) return value.map((one) => watchNamed("property", one))
  if (key === "actions" && Array.isArray(value)) return value.map((one) => watchNamed("action", one))
  return value
}

const watchNamed = (kind: string, value: unknown): unknown =>
  isObject(value) ? watchMembers(value, () => `${kind} ${Reflect.get(value, "name")}`) : value

function watchSymmetry(symmetry: unknown): unknown {
  if (!isPlainRecord(symmetry) || !isPlainRecord(symmetry.renaming)) return symmetry
  const renaming = mapValues(symmetry.renaming, (one, key) =>
    isObject(one) ? watchMembers(one, () => `the renaming of ${key}`) : one,
  )
  return { ...symmetry, renaming }
}

/** An invariant can have a function `parts`, which returns further functions of the user. Those are wrapped too. */
function watchParts(label: string, listParts: UserFunction): UserFunction {
  return (...args) => {
    const parts = listParts(...args)
    if (!Array.isArray(parts)) return parts
    return parts.map((part) => (typeof part === "function" ? markCalls(label, part) : part))
  }
}

/** Includes the methods of a class. */
function listKeys(value: object): readonly string[] {
  const prototype: object | null = Object.getPrototypeOf(value)
  const inherited = prototype === null || prototype === Object.prototype ? [] : listKeys(prototype)
  return [...Object.getOwnPropertyNames(value), ...inherited.filter((key) => key !== "constructor")]
}
