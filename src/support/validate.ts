/**
 * Validates data against a zod schema, and rewrites zod's issues as messages of the form "expected …, found …; did you
 * mean …?". `validateData` returns the problems, `checkOptions` throws them for the options of a library function, and
 * `checkDocument` throws them with their lines and columns in a YAML file.
 */

import type * as z from "zod"
import type { ErrorCode } from "./errors.ts"
import { findNearest, formatSuggestion } from "./nearest.ts"
import { OptionError } from "./option-error.ts"
import { type DataPath, formatPath, type InputProblem, inputError } from "./problem.ts"
import { findSecretsInData } from "./secrets/find.ts"
import { rememberSecrets } from "./secrets/known.ts"
import { choicesAt, describeExpected, describeFound, keysAt, type SchemaShape, shapeOf, shapesAt } from "./shape.ts"
import type { SpecDocument } from "./yaml/document.ts"

/** A file that is wrong all over is not worth the time to look for what each name may have meant. */
const issuesMax = 50

/** One thing that is wrong with plain data: where, and whether it is a key or a value. */
interface ValidationIssue {
  readonly path: DataPath
  readonly part: "key" | "value"
  readonly says: string
}

/** Either the data as the schema understands it, or everything that is wrong with it. */
export type ValidationResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problems: readonly ValidationIssue[] }

/** Checks plain data against a schema, and phrases what is wrong: what was expected, what was found, what is near. */
export function validateData<T>(
  schema: z.ZodType<T>,
  data: unknown,
  hint: KeyHint = () => undefined,
): ValidationResult<T> {
  // `jitless` keeps zod from compiling the schema, because most schemas check too little data to make up for that.
  const result = schema.safeParse(data, { jitless: true })
  if (result.success) return { ok: true, value: result.data }
  return { ok: false, problems: describeIssues(result.error, { shape: shapeOf(schema), data, hint }) }
}

/** The issues of a failed parse, in our words. */
export function describeIssues({ issues }: z.ZodError, given: ValidationContext): readonly ValidationIssue[] {
  // The messages quote values, so the secrets among those are noted first. `QuorateError` then masks them.
  rememberSecrets(findSecretsInData(given.data))
  return deduplicate(issues.slice(0, issuesMax).flatMap((issue) => describeIssue(issue, [], given)))
}

/** Throws all that is wrong with the options of a library function. */
export function checkOptions(schema: z.ZodType, options: unknown): void {
  const checked = validateData(schema, options)
  if (checked.ok) return
  const [{ path, says } = { path: [], says: "" }, ...others] = checked.problems
  const lines = [says, ...others.map((other) => `${formatPath(other.path)}: ${other.says}`)]
  throw new OptionError(String(path[0] ?? ""), lines.join("\n"), formatPath(path))
}

/** What was checked: the data, the shape that it should have, and what is known of keys that are not valid. */
interface ValidationContext {
  readonly shape: SchemaShape
  readonly data: unknown
  readonly hint: KeyHint
}

/** Two issues of zod can result in the same message, as for a number that is both too large and not a safe integer. */
const deduplicate = (all: readonly ValidationIssue[]): readonly ValidationIssue[] => [
  ...new Map(all.map((one) => [JSON.stringify([one.path, one.says]), one])).values(),
]

/** Validates a document, or its part at the path `at`. Throws all errors, each with its line and column. */
export function checkDocument<T>(
  document: SpecDocument,
  schema: z.ZodType<T>,
  {
    at = [],
    code = "BAD_SPEC",
    hint,
  }: { readonly at?: DataPath; readonly code?: ErrorCode; readonly hint?: KeyHint } = {},
): T {
  const checked = validateData(schema, partAt(document.data, at) ?? (at.length > 0 ? {} : document.data), hint)
  if (checked.ok) return checked.value
  throw inputError(code, document.file, locateIssues(document, checked.problems, at))
}

/** Errors of a part of a document, with their lines and columns. */
export const locateIssues = (
  document: SpecDocument,
  found: readonly ValidationIssue[],
  at: DataPath = [],
): readonly InputProblem[] =>
  found.map(({ path, part, says }) => ({
    ...document.place([...at, ...path], part),
    says: path.length + at.length === 0 ? says : `${formatPath([...at, ...path])}: ${says}`,
  }))

/** The value that a path leads to, or `undefined`. */
export function partAt(data: unknown, path: DataPath): unknown {
  let part = data
  for (const key of path) {
    if (typeof part !== "object" || part === null || !Object.hasOwn(part, key)) return undefined
    part = (part as Readonly<Record<string | number, unknown>>)[key]
  }
  return part
}

function describeIssue(issue: z.core.$ZodIssue, above: DataPath, given: ValidationContext): readonly ValidationIssue[] {
  const { shape, data, hint } = given
  const path = [...above, ...issue.path.map((key) => (typeof key === "number" ? key : String(key)))]
  const value = partAt(data, path)
  switch (issue.code) {
    case "unrecognized_keys":
      return issue.keys.slice(0, issuesMax).map((key) => unknownKey([...path, key], keysAt(shape, path), hint))
    case "custom":
      return [{ path, part: "value", says: completeMessage(issue.message, value) }]
    case "invalid_format":
      return [{ path, part: "value", says: `${rephrase(issue.message)}, found ${describeFound(value)}` }]
    case "invalid_key": {
      const says = issue.issues.map(({ message }) => rephrase(message)).join("; ")
      return [{ path, part: "key", says: `${says}, found ${shortenKey(String(path.at(-1)))}` }]
    }
    case "invalid_union": {
      const inner = pickClosestAlternative(issue.errors)
      if (inner !== undefined) return inner.flatMap((one) => describeIssue(one, path, given))
      return [wrongValueIssue(path, value, shape, issue.discriminator)]
    }
    default:
      return [wrongValueIssue(path, value, shape)]
  }
}

/**
 * Of a union's alternatives, the one that the user has probably meant: it has issues only in its parts or with unknown keys, and
 * the fewest of them.
 */
function pickClosestAlternative(
  alternatives: readonly (readonly z.core.$ZodIssue[])[],
): readonly z.core.$ZodIssue[] | undefined {
  return alternatives
    .filter((issues) => issues.every(({ path, code }) => path.length > 0 || code === "unrecognized_keys"))
    .toSorted((a, b) => a.length - b.length)[0]
}

function unknownKey(path: DataPath, valid: readonly string[], hint: KeyHint): ValidationIssue {
  const key = String(path.at(-1))
  const known = hint(path)
  const meant = known === undefined ? formatSuggestion(key, valid) : `; ${known}`
  return { path, part: "key", says: `expected a known key, found ${shortenKey(key)}${meant}` }
}

/** A schema's custom message is either complete, and then begins with `expected`, or only names what it expects. */
const completeMessage = (message: string, value: unknown): string =>
  message.startsWith("expected ") ? message : `expected ${message}, found ${describeFound(value)}`

/** Turns a schema's own message, or zod's default one, into the form `expected …`. */
const rephrase = (message: string): string => `expected ${message.replace(/^Invalid \w+: /, "text that ")}`

const shortenKey = (key: string): string => (key.length > 60 ? `${key.slice(0, 60)}…` : key)

function wrongValueIssue(path: DataPath, value: unknown, shape: SchemaShape, discriminator?: string): ValidationIssue {
  const shapes = shapesAt(shape, path)
  const expected = discriminator === undefined ? describeExpected(shapes) : `a known ${discriminator}`
  if (value === undefined) return { path, part: "key", says: `expected ${expected}, and it is missing` }
  const meant = typeof value === "string" ? suggestValue(value, choicesAt(shape, path)) : ""
  const typoHint = typeof value === "string" && shapes.some(({ type }) => type === "object") ? hintAtTypo(value) : ""
  return { path, part: "value", says: `expected ${expected}, found ${describeFound(value)}${meant}${typoHint}` }
}

/** A hint for a line that was meant as `name: value`, but that YAML reads as one string because of a typo. */
function hintAtTypo(text: string): string {
  if (/^[\w.-]+:\S/.test(text)) return "; write a space after the colon"
  return /^[\w.-]+\s*=/.test(text) ? "; write a colon and a space instead of =" : ""
}

function suggestValue(value: string, valid: readonly string[]): string {
  const meant = findNearest(value, valid)
  return meant === undefined ? "" : `; did you mean ${meant}?`
}

/** What to say of a key that is not valid where it stands, but means something: what it is called here, or where it belongs. */
export type KeyHint = (path: DataPath) => string | undefined
