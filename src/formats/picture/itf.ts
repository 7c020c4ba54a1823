import { type Model, replay, type Step } from "../../engine/index.ts"
import { countRoots, rootKey } from "../../engine/initial-states.ts"
import { isRecord } from "../../support/collections.ts"
import { formatTraceStep } from "../trace/steps.ts"

/** The steps that lead somewhere and, where the trace ends in a loop, those that repeat forever. */
export interface ItfParts {
  readonly steps: readonly Step[]
  readonly healing?: readonly Step[] | undefined
  readonly loop?: readonly Step[] | undefined
}

/** What `#meta` says of a trace. */
export interface ItfMeta {
  readonly source: string
  readonly description: string
}

/**
 * A trace in the Informal Trace Format (ADR-015 of Apalache), which Apalache, Quint and their tools read: the whole state after
 * each step, a line each.
 */
export function formatItf<S extends object>(model: Model<S>, parts: ItfParts, meta: ItfMeta): string {
  const { steps, healing = [], loop = [] } = parts
  const all = [...steps, ...healing, ...loop]
  // A model with several initial states begins in an artificial root state, from which the first step picks one. The
  // root is left out.
  const roots = all.length === 0 ? 0 : countRoots(model)
  const states = replay(model, all).states.slice(roots)
  const vars = Object.keys({ ...model.components, ...model.initial }).filter((name) => name !== rootKey)
  const lines = states.map((state, index) => {
    const step = all[index + roots - 1]
    const values = vars.map((name) => [name, toItfValue((state as Record<string, unknown>)[name])])
    const about = { index, ...(step && { step: formatTraceStep(step) }) }
    return `    ${JSON.stringify({ "#meta": about, ...Object.fromEntries(values) })}`
  })
  const head = { "#meta": { format: "ITF", "format-description": adr, ...meta }, vars }
  const [first, second] = Object.entries(head).map(
    ([key, value]) => `  ${JSON.stringify(key)}: ${JSON.stringify(value)},`,
  )
  const loopLine = loop.length === 0 ? [] : [`  "loop": ${steps.length + healing.length - roots},`]
  return ["{", first, second, ...loopLine, '  "states": [', lines.join(",\n"), "  ]", "}"].join("\n")
}

const adr = "https://apalache-mc.org/docs/adr/015adr-trace.html"

/**
 * Objects with the names of fields as keys are records, and all others are maps. Every integer is a `#bigint`. The format has no `null` and no fractions:
 * they become texts.
 */
function toItfValue(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(toItfValue)
  if (isRecord(value)) {
    const entries = Object.entries(value).filter(([, part]) => part !== undefined)
    const hasFieldNames = entries.length > 0 && entries.every(([key]) => /^[A-Za-z_]\w*$/.test(key))
    if (hasFieldNames) return Object.fromEntries(entries.map(([key, part]) => [key, toItfValue(part)]))
    return {
      "#map": entries.map(([key, part]) => [/^\d{1,15}$/.test(key) ? toItfValue(Number(key)) : key, toItfValue(part)]),
    }
  }
  if (typeof value === "boolean" || typeof value === "string") return value
  if (typeof value === "number" && Number.isSafeInteger(value)) return { "#bigint": `${value}` }
  return value === null || value === undefined ? "none" : String(value)
}
