import { parseReleaseName } from "../../formats/spec/release-names.ts"
import { escapeControlCharacters } from "../../support/printable.ts"
import type { Io } from "../io.ts"

/** Says which Apache release a vendor's version, an image tag or an archive name was read as. */
export function noteRelease(given: string | undefined, io: Io): void {
  const note = parseReleaseName(given ?? "")?.note
  if (note !== undefined) io.err(`note: ${escapeControlCharacters(note)}`)
}
