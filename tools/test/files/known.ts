import { readText } from "../../../src/support/file.ts"
import { inputError } from "../../../src/support/problem.ts"
import { parseText } from "../../../src/support/yaml/document.ts"
import type { LiveSystem } from "../catalog.ts"
import { bytesMax, readEntries } from "./cases.ts"
import { validateId } from "./schemas.ts"

/** The search for problems stops here, because looking for a similar name for each wrong id takes time. */
const maxProblems = 20

/**
 * Reads the ids of accepted divergences: a list with one on each line and comments after `#`, saved cases, or a report.
 */
export function readKnown(file: string, system: LiveSystem): readonly string[] {
  const text = readText(file, bytesMax)
  if (/^(\{|divergences:)/m.test(text.trimStart()))
    return readEntries(parseText(text, file), system).map(({ id }) => id)
  const entries = text
    .split(/\r\n?|\n/)
    .map((line, at) => ({ id: line.split("#", 1)[0]?.trim() ?? "", line: at + 1, column: line.search(/\S/) + 1 }))
    .filter(({ id }) => id !== "")
  const problems = []
  for (const { id, ...place } of entries) {
    const says = validateId(id, system)
    if (says !== undefined) problems.push({ ...place, says })
    if (problems.length === maxProblems) break
  }
  if (problems.length > 0) throw inputError("BAD_SPEC", file, problems)
  return entries.map(({ id }) => id)
}
