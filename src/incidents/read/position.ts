// Errors that name the position of a mistake: the line and column in a file, or the path in a test's setup.

import type { QuorateError } from "../../support/errors.ts"
import { type DataPath, formatPath, inputError } from "../../support/problem.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { InvalidEvent } from "../language/vocabulary.ts"

export const invalidAt = (document: SpecDocument, path: DataPath, says: string): QuorateError =>
  inputError("BAD_TRACE", document.file, [{ ...document.place(path), says: `${formatPath(path)}: ${says}` }])

/** Gives an `InvalidEvent` the position of its event. */
export function atPlace<T>(document: SpecDocument, path: DataPath, work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw error instanceof InvalidEvent ? invalidAt(document, path, error.message) : error
  }
}
