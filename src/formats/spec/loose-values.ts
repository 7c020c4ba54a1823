import type { Shape } from "../../support/shape.ts"

const yes = ["true", "yes", "on"]
const no = ["false", "no", "off"]

/**
 * A single value as it was meant, where it can mean only one thing: "3" for a number, `true` for `on`, 2.8 for text, or one
 * value for a list of it. Anything else comes back as it is, for the definition to validate.
 */
export function loosely(value: unknown, shapes: readonly Shape[], typed = String(value)): unknown {
  if (typeof value === "object" && value !== null) return value
  const words = shapes.flatMap((shape) => ("const" in shape ? [shape.const] : (shape.enum ?? [])))
  const types = shapes.flatMap((shape) => ("const" in shape || shape.enum !== undefined ? [] : [shape.type ?? "any"]))
  if (value === null) return isMapOnly(types, shapes) ? {} : value
  if (types.includes("any") || words.includes(value)) return value
  const word = wordFor(typed.toLowerCase(), words)
  if (word !== undefined) return word
  const isNumber = types.includes("integer") || types.includes("number")
  if (typeof value === "number" && isNumber) return value
  if (types.includes("string")) return typeof value === "string" ? value : typed
  if (isNumber && /^\s*-?\d{1,15}\s*$/.test(typed)) return Number(typed)
  if (types.includes("boolean")) {
    if (yes.includes(typed.toLowerCase())) return true
    return no.includes(typed.toLowerCase()) ? false : value
  }
  const list = shapes.find(({ type }) => type === "array")
  return list?.items === undefined ? value : [loosely(value, [list.items], typed)]
}

const isMapOnly = (types: readonly string[], shapes: readonly Shape[]): boolean =>
  types.length > 0 &&
  types.every((type) => type === "object") &&
  shapes.every(({ required = [] }) => required.length === 0)

/** One of the valid words in another case, or `on` and `off` as YAML's yes and no. */
function wordFor(typed: string, words: readonly unknown[]): unknown {
  const same = words.filter((word) => String(word).toLowerCase() === typed)
  if (same.length === 1) return same[0]
  if (!words.includes("on") || !words.includes("off")) return undefined
  if (yes.includes(typed)) return "on"
  return no.includes(typed) ? "off" : undefined
}
