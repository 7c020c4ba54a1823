// Prints a public report of an incident from `spec/reports`. Such a report has a scenario or a trace that reproduces
// it, and `outcomes`: the options (`check`) with which to run that, each with what its result `means`.

import { relative } from "node:path"
import type { ReportedIncident } from "../../formats/spec/reported-incidents.ts"
import { quoteForShell } from "../../support/command-line.ts"
import { wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"

/** A bundled report in JSON. `command` runs the incident, and `means` explains its result. */
export interface IncidentJson {
  readonly name: string
  readonly source: string
  readonly happened: string
  readonly means: string
  readonly command: string
}

/** The first outcome of a report is the incident itself. The others are remedies and variants. */
export function incidentToJson(incident: ReportedIncident, program: string): IncidentJson {
  const { name, source, happened, command, path, outcomes } = incident
  const { check = "", means = "" } = outcomes[0] ?? {}
  const words = [command, relative(".", path), ...check.split(" ").filter((word) => word !== "")]
  return { name, source, happened, means, command: [program, ...words.map((word) => quoteForShell(word))].join(" ") }
}

/** The command stays on one line, so that it can be copied. */
export function formatIncident(incident: ReportedIncident, io: Io): readonly string[] {
  const { strong, faint } = createStyles(io)
  const { name, source, happened, means, command } = incidentToJson(incident, io.program)
  return [
    ...wrapText(`${strong(`Similar report ${name}`)}: ${happened}`, io.width, "", "  "),
    ...wrapText(`In the model: ${means}`, io.width, "  "),
    ...wrapText(`Source: ${source}`, io.width, "  ").map(faint),
    `  Run it: ${command}`,
    "",
  ]
}
