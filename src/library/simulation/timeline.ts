// Shows a simulation, and saves it as an incident file.

import { replacedRules } from "../../formats/spec/extension.ts"
import { withValue } from "../../formats/spec/profiled-config.ts"
import { replayArguments } from "../../formats/trace/module.ts"
import { timelineText } from "../../formats/trace/story-text.ts"
import { saveInFolder } from "../../formats/trace/write.ts"
import { type IncidentTrace, toTrace } from "../../incidents/load.ts"
import { readIncidentFile } from "../../incidents/read/incident-file.ts"
import { describeEnding } from "../../incidents/result/ending-text.ts"
import { formatDigest, selectParts } from "../../incidents/result/timeline-parts.ts"
import { runIncident } from "../../incidents/run/run-incident.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { QuorateError } from "../../support/errors.ts"
import { partAt } from "../../support/validate.ts"
import { createDocument } from "../../support/yaml/document.ts"
import { loadYaml } from "../../support/yaml/library.ts"
import { guaranteesOf } from "./guarantees.ts"
import { clusterSettles } from "./judge-run.ts"
import { linkOf, type SimulationLink } from "./links.ts"
import { type AnySimulation, describeProperty, violationsOf } from "./readers.ts"
import { type Prepared, toWrittenKeys } from "./setup.ts"

/** The timeline of a simulation as `quorate replay` prints it, with its first violation and the state at its end. */
export const timelineOf = (cluster: AnySimulation): string =>
  describeRun(linkOf(cluster, "timelineOf"), violationsOf(cluster)[0]?.property)

/** The same about one violated property, or about none. */
export function describeRun(link: SimulationLink, property: string | undefined): string {
  const { prepared } = link
  const { events } = link.cluster
  const head = JSON.stringify({ ...withGrain(link), events })
  const headline =
    property === undefined ? [] : [`Property ${property} is violated: ${describeProperty(link, property)}`]
  if (events.length === 0) return [...headline, head].join("\n")
  const file = readIncidentFile(
    createDocument({ ...toWrittenKeys(prepared.setup), events }, "simulate"),
    prepared.plan.options.systems,
  )
  const plan = { ...prepared.plan, events: file.events }
  const properties = guaranteesOf(prepared).properties.filter(({ name }) => name === property)
  const trace = toTrace(plan, runIncident(plan, { properties, skipsImpossible: true }), property)
  const remarks = trace.incident.events.flatMap(({ number, notes }) =>
    notes.map((note) => `In event ${number}, ${note}.`),
  )
  return [...headline, incidentText(trace), ...remarks, ...listSetupNotes(prepared), head].join("\n")
}

/** The notes that `quorate replay` has for the same setup, such as a setting without effect. */
export const listSetupNotes = ({ plan }: Prepared): readonly string[] => plan.ample.notes

/** The timeline and the ending of an incident. */
export function incidentText(trace: IncidentTrace): string {
  const { model, system, incident } = trace
  const lines =
    incident.states === undefined
      ? incident.events.map(formatDigest)
      : [timelineText(model, selectParts(trace, incident.violations[0]))]
  return [...lines, ...describeEnding(incident, system.name !== "zookeeper")].join("\n")
}

/**
 * Saves a simulation as an incident file in `folder`, and returns its path. `quorate replay` shows it, and `assertTraces` runs it again.
 * @example saveIncident(cluster, "traces")
 */
export function saveIncident(cluster: AnySimulation, folder: string): string {
  const link = linkOf(cluster, "saveIncident")
  return writeIncident(link, folder, { violated: violationsOf(cluster)[0]?.property, needsCheck: false })
}

/** `needsCheck` says that only a test's own check fails on it. */
export function writeIncident(
  link: SimulationLink,
  folder: string,
  { violated, needsCheck }: { readonly violated: string | undefined; readonly needsCheck: boolean },
): string {
  const { events } = link.cluster
  if (events.length === 0) throw new QuorateError("USAGE", "saveIncident: expected a cluster after at least one event")
  const property = violated === clusterSettles.name ? undefined : violated
  const { system } = link.prepared.plan.ample
  const rules = replacedRules(system)
  const properties = (system.extension?.properties ?? []).flatMap(({ name }) => (name === property ? name : []))
  const module = rules.length + properties.length === 0 ? undefined : { rules: [...rules], properties }
  const yaml = loadYaml()
  const data = { ...withGrain(link), module, property, ...(needsCheck && { failsCheck: true }), events }
  const text = yaml.stringify(JSON.parse(JSON.stringify(data)), { compat: "yaml-1.1" })
  const command = (path: string): string => formatCommandLine("quorate", ...replayArguments({ module }, path))
  return saveInFolder(
    folder,
    property ?? "incident",
    (path) => `# See it happen: ${command(path).replaceAll("\n", " ")}\n${text}`,
  )
}

/** A file's events may need less detail than those that a test could have generated. */
function withGrain({ prepared: { setup, plan } }: SimulationLink): object {
  const keys = toWrittenKeys(setup)
  const path = plan.file.vocabulary.grain.key.split(".")
  const grain = partAt(plan.ample.config, path)
  return grain === plan.file.vocabulary.grain.levels[0]
    ? keys
    : { ...keys, config: withValue(keys.config, path, grain) }
}
