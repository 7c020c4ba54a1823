import { createRequire } from "node:module"
import type { RE2JS } from "re2js"
import { cached } from "../../src/support/collections.ts"

/** Compiling takes time and memory, so both the length and the number of kept patterns have a limit. */
export const patternLengthMax = 1000
const keptMax = 100

const compiled = new Map<string, RE2JS | null>()

/**
 * Kafka uses RE2 too, which takes linear time. Few groups need it, so it is loaded only here. Null for an invalid
 * pattern.
 */
export function compilePattern(regex: string): RE2JS | null {
  if (regex.length > patternLengthMax) return null
  if (compiled.size > keptMax) compiled.clear()
  return cached(compiled, regex, () => {
    const library: typeof import("re2js") = createRequire(import.meta.url)("re2js")
    try {
      return library.RE2JS.compile(regex)
    } catch {
      return null
    }
  })
}
