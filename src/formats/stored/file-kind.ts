// Tells our files apart, so that each goes to its reader, or gets the command that takes it.

import { isRecord } from "../../support/collections.ts"
import { readDocument } from "../../support/yaml/document.ts"
import { type FormatKind, parseFormatName } from "./formats.ts"

/** The kind that parsed data names. Files that people write need no `format`, so their keys decide. */
export function findKind(data: unknown): FormatKind | undefined {
  if (!isRecord(data)) return undefined
  const named = parseFormatName(data.format)
  if (named !== undefined) return named.kind
  if ("events" in data || "plan" in data) return "incident"
  // A file with `steps` and `about`, but without `property`, has no certain kind.
  if ("steps" in data) return "property" in data || !("about" in data) ? "trace" : undefined
  return "about" in data ? "scenario" : undefined
}

/** Undefined for a file that cannot be read. Its reader then says why. */
export function findFileKind(file: string): FormatKind | undefined {
  try {
    return findKind(readDocument(file).data)
  } catch {
    return undefined
  }
}

/** Whether parsed data is an incident that has a `plan` in place of `events`. */
export const isChangePlan = (data: unknown): boolean => isRecord(data) && "plan" in data
