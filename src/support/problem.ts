import { type ErrorCode, type ErrorDetails, QuorateError } from "./errors.ts"

/** Where a name or a value is in a document: the keys and indices that lead to it. */
export type DataPath = readonly (string | number)[]

/** An error at a place in a text; lines and columns count from 1. Data without a text has line 0. */
export interface InputProblem {
  readonly line: number
  readonly column: number
  readonly says: string
}

const problemsShownMax = 20

/** The error that lists all problems in a file, each as `file:line:column: …`, in the order of the file. */
export function inputError(
  code: ErrorCode,
  file: string,
  problems: readonly InputProblem[],
  details: ErrorDetails = {},
): QuorateError {
  const sorted = [...problems].sort((a, b) => a.line - b.line || a.column - b.column)
  const lines = sorted
    .slice(0, problemsShownMax)
    .map(({ line, column, says }) => (line === 0 ? `${file}: ${says}` : `${file}:${line}:${column}: ${says}`))
  const more = sorted.length - problemsShownMax
  const message = [...lines, ...(more > 0 ? [`… and ${more} more in ${file}`] : [])].join("\n")
  const { line = 0, column = 0 } = sorted[0] ?? {}
  return new QuorateError(code, message, { details: { ...details, ...(line > 0 && { at: { line, column } }) } })
}

/** A path as people write it: `config.topics.0.name`. */
export const formatPath = (path: DataPath): string => path.join(".")
