// The one door for stored files. Behind it, code knows only the newest format of each kind.

import { isRecord } from "../../support/collections.ts"
import { invariant } from "../../support/errors.ts"
import { inputError } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { type FormatKind, findFormatProblem, formatName, parseFormatName, storedFormats } from "./formats.ts"

/**
 * Turns a document of one format into one of the next, with the same meaning. It runs before the validation, so it
 * leaves alone what it does not understand. `place` must still lead to the lines of the user's file.
 */
export type Migration<Document extends SpecDocument = SpecDocument> = (old: Document) => Document

/** The number of a document's format. Throws if it names another kind, or a number of a newer Quorate. */
export function readFormatNumber(document: SpecDocument, kind: FormatKind): number {
  const found = partAt(document.data, ["format"])
  const says = findFormatProblem(kind, found)
  if (says === undefined) return parseFormatName(found)?.number ?? 1
  throw inputError(storedFormats[kind].code, document.file, [{ ...document.place(["format"]), says }], {
    hasNextStep: parseFormatName(found)?.kind === kind,
  })
}

/**
 * A document in the newest format of its kind, ready for that format's schema. `migrations` lead from 1 to 2, from 2
 * to 3, and so on.
 */
export function openStored<Document extends SpecDocument>(
  document: Document,
  kind: FormatKind,
  migrations: readonly Migration<Document>[] = [],
): Document {
  invariant(migrations.length === storedFormats[kind].newest - 1, "each older format has a migration")
  const pending = migrations.slice(readFormatNumber(document, kind) - 1)
  if (pending.length === 0 || !isRecord(document.data)) return document
  const newest = pending.reduce((old, migrate) => migrate(old), document)
  return { ...newest, data: { ...(newest.data as object), format: formatName(kind) } }
}
