// Writes divergences to a file for `--save`, and reads them back as cases to replay.

import { stringify } from "yaml"
import * as z from "zod"
import { formatName } from "../../../src/formats/stored/formats.ts"
import { readFormatNumber } from "../../../src/formats/stored/open.ts"
import { readText } from "../../../src/support/file.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { type DataPath, inputError } from "../../../src/support/problem.ts"
import { checkDocument, partAt } from "../../../src/support/validate.ts"
import { parseText, type SpecDocument } from "../../../src/support/yaml/document.ts"
import type { LiveSystem } from "../catalog.ts"
import { titles } from "../messages/sentences.ts"
import type { SavedCase } from "../options.ts"
import type { Divergence, TestReport } from "../report.ts"
import { listDivergences } from "../verdict.ts"
import { caseSchema, idSchema } from "./schemas.ts"

/** The limit for a file of cases. Even the report of a server that violates every rule is smaller. */
export const bytesMax = 4 * 1024 * 1024

/** The divergences of a test as YAML. The requests stand in comments, because only the calls are read again. */
export function formatCases(report: TestReport): string {
  const cases = listDivergences(report).flatMap((one) => ["", ...formatCase(one, report).map((line) => `  ${line}`)])
  return [
    "# To run these cases again: quorate test URL --replay FILE",
    "# To accept them:           quorate test URL --known FILE",
    `format: ${formatName("cases")}`,
    `system: ${report.system}`,
    cases.length === 0 ? "divergences: []" : "divergences:",
    ...cases,
    "",
  ].join("\n")
}

function formatCase(
  { id, rule, lines, expected, calls, without }: Divergence,
  { system }: TestReport,
): readonly string[] {
  const timeline = lines.map(({ request, answer }) => `  ${request} → ${answer}`)
  const inFlow = (value: unknown): string =>
    stringify(value, { collectionStyle: "flow", lineWidth: 0, compat: "yaml-1.1" }).trim()
  return [
    ...[`${rule.says}.`, ...timeline, `  ${titles[system]}: ${expected}`].map((line) => `# ${comment(line)}`),
    `- id: ${id}`,
    ...(without === undefined ? [] : [`  without: ${inFlow(without)}`]),
    ...(calls === undefined ? [] : [calls.length === 0 ? "  calls: []" : "  calls:"]),
    ...(calls ?? []).map((call) => `    - ${inFlow(call)}`),
  ]
}

/** Makes a text safe for a YAML comment. Beside control characters, YAML forbids lone surrogates and these three code points. */
const comment = (text: string): string =>
  escapeControlCharacters(text).replaceAll(/[\p{Cs}\ufeff\ufffe\uffff]/gu, "\ufffd")

/**
 * Reads the cases that `--save` wrote, or the output of `--json`. A divergence of concurrent clients has no calls, and
 * is left out.
 */
export function readCases(file: string, system: LiveSystem): readonly SavedCase[] {
  const document = parseText(readText(file, bytesMax), file)
  const schema = caseSchema(system)
  const cases = readEntries(document, system).flatMap(({ at }) =>
    partAt(document.data, [...at, "calls"]) === undefined ? [] : [checkDocument(document, schema, { at })],
  )
  if (cases.length > 0) return cases
  const says = "expected a divergence with calls, found none. So there is nothing to replay"
  throw inputError("BAD_SPEC", file, [{ ...document.place(listKeys(document).slice(0, 1), "key"), says }])
}

/** Saved cases have one list of divergences, and a report has two. */
const listKeys = ({ data }: SpecDocument): readonly string[] =>
  ["divergences", "violations", "tolerated"].filter((key) => partAt(data, [key]) !== undefined)

/** The divergences in saved cases or in a report, each with its id and its place. */
export function readEntries(
  document: SpecDocument,
  system: LiveSystem,
): readonly { readonly id: string; readonly at: DataPath }[] {
  readFormatNumber(document, "cases")
  const keys = listKeys(document)
  if (keys.length === 0) {
    const says = "expected the cases of quorate test --save, or the output of quorate test --json, found no divergences"
    throw inputError("BAD_SPEC", document.file, [{ line: 1, column: 1, says }])
  }
  const ofUrl = z.string().refine((given) => given === system, `${system}, as in the URL`)
  checkDocument(document, z.object({ system: ofUrl }))
  const list = z.array(z.object({ id: idSchema(system) }))
  return keys.flatMap((key) =>
    checkDocument(document, list, { at: [key] }).map(({ id }, index) => ({ id, at: [key, index] })),
  )
}
