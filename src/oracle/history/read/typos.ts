// Detects misspelt names in a history, such as `ofset` for `offset`. Unknown fields are normally ignored, so a typo
// could silently change the verdict. If one is found, report-on.ts checks the history again with `fixesTypos`.

import { cached } from "../../../support/collections.ts"
import { normaliseName } from "../../../support/nearest.ts"
import { editDistance } from "../../../support/similar-names.ts"
import type { EventSchemas } from "./event-reader.ts"
import type { UnusedInputCounter } from "./unused.ts"

type Data = Readonly<Record<string, unknown>>

const sorted = (word: string): string => [...word].sort().join("")

/**
 * Stricter than a suggestion, because a recorder may have names of its own. It allows one wrong letter, or two if they
 * are swapped or the name is long, and none in a name of fewer than four letters.
 */
function findIntendedName(name: string, known: readonly string[]): string | undefined {
  const word = normaliseName(name)
  return known.find((one) => {
    const other = normaliseName(one)
    if (other.length < 4 || Math.abs(word.length - other.length) > 2) return word === other
    return editDistance(word, other) <= (other.length >= 9 || sorted(word) === sorted(other) ? 2 : 1)
  })
}

const fieldsOf = (schema: unknown): readonly string[] =>
  Object.keys((schema as { readonly shape?: object }).shape ?? {})

/** The limit of the cache of looked-up names, because a recorder may give each event fields of its own. */
const namesMost = 10_000

/** Names the fields and operations that are nearly known ones. With `fixesTypos`, it reads them as those. */
export function newTypoDetector(
  { operations, notices }: EventSchemas,
  unused: UnusedInputCounter,
  fixesTypos: boolean,
) {
  const fields = new Map<string, readonly string[]>([
    ...Object.entries(operations).map(([f, { request, answer }]) => [f, [request, answer].flatMap(fieldsOf)] as const),
    ...Object.entries(notices).map(([f, schema]) => [f, fieldsOf(schema)] as const),
  ])
  const meanings = new Map<unknown, Map<string, string | undefined>>()
  const meaningOf = (scope: unknown, name: string, find: () => string | undefined): string | undefined => {
    const known = cached(meanings, scope, () => new Map<string, string | undefined>())
    return known.size < namesMost ? cached(known, name, find) : find()
  }
  const exact = new Map([...fields].map(([f, names]) => [f, new Set(names)]))
  let isFound = false
  return {
    isFound: (): boolean => isFound,

    /** The known operation that `f` probably means. Undefined if `f` is known itself, or resembles none. */
    operation(f: string): string | undefined {
      const meant = fields.has(f)
        ? undefined
        : meaningOf(operations, f, () => findIntendedName(f, Object.keys(operations)))
      isFound ||= meant !== undefined
      return meant
    },

    /**
     * Reports the misspelt fields of an event, given the schema of its request or response. Returns the event, with
     * `fixesTypos` also under the intended names.
     */
    fields(data: Data, f: string, schema: unknown): Data {
      let fixed = data
      const known = exact.get(f)
      for (const name in data) {
        if (known?.has(name) !== false) continue
        const meant = meaningOf(schema, name, () =>
          findIntendedName(
            name,
            fieldsOf(schema).filter((one) => one !== "time" && one !== "index"),
          ),
        )
        if (meant === undefined || meant in data) continue
        isFound = true
        unused.add(`the field ${name} of ${f}`, "event", () => `Did you mean ${meant}?`)
        if (fixesTypos) fixed = { ...fixed, [meant]: data[name] }
      }
      return fixed
    },
  }
}
