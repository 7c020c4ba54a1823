/**
 * Computes the configuration of a trace file. If the file names a baseline, a frozen copy of the defaults, its missing
 * keys come from there, so a saved trace outlasts changes of the defaults. A hand-written trace without a baseline is
 * read like a scenario. Files of the first format name no baseline either, and are recognized by their many keys.
 */
import { formatPath, inputError } from "../../support/problem.ts"
import { collectDefaults, shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import {
  listProfileOverrides,
  profileIn,
  profilePath,
  type ResolvedConfiguration,
  readConfiguration,
} from "../spec/configuration.ts"
import type { GivenSettings } from "../spec/given-settings.ts"
import { normaliseDocument } from "../spec/normalise.ts"
import { isSwitchedOff } from "../spec/optional-part.ts"
import { type Override, parseOverrides } from "../spec/overrides.ts"
import { resolveProfile } from "../spec/profiles.ts"
import type { System } from "../spec/system.ts"
import {
  addedKeys,
  fillDefaults,
  findMissingPaths,
  fixedPaths,
  readBaseline,
  readBaselineValues,
  type TraceBaseline,
} from "./baseline.ts"
import { type BaselineName, baselineNames, type TraceData } from "./trace.ts"

/** How the `config` of a trace is read: on a baseline, or without one as in a scenario. */
interface BaselineChoice {
  readonly baseline?: BaselineName
  readonly note?: string
}

interface TraceConfigOptions {
  readonly overrides: readonly Override[]
  readonly root: string
  /** Settings that the events of an incident need. They rank above the file, and below the overrides. */
  readonly implied?: readonly Override[]
}

/** The configuration of a trace. `recorded` is the complete configuration without the overrides. */
export function readTraceConfig(
  given: SpecDocument,
  data: TraceData,
  system: System,
  { overrides, root, implied: byEvents = [] }: TraceConfigOptions,
): Pick<ResolvedConfiguration, "config" | "notes" | "isChosen"> & GivenSettings & { readonly recorded: unknown } {
  const shape = { properties: { config: shapeOf(system.config) } }
  const meant = normaliseDocument({ ...given, data: { config: data.config ?? {} } }, shape, system.knownSettings ?? [])
  const written = partAt(meant.data, ["config"])
  const { baseline, note }: BaselineChoice =
    data.baseline === undefined
      ? inferBaseline(written, data, system)
      : { baseline: checkBaselineName(data.baseline, given, system) }
  const values = readBaselineValues(baseline ?? "none", system.name, written)
  const document = { ...meant, data: { config: fillDefaults(written, values) } }
  const implied = Object.entries(system.impliedBySteps ?? {})
    .filter(([name]) => baseline === undefined && data.steps.some(({ action }) => action === name))
    .flatMap(([, settings]) => parseOverrides(settings))
  const how = {
    root,
    implied: [...implied, ...byEvents],
    code: "BAD_TRACE",
    isComplete: baseline !== undefined,
  } as const
  const recorded = readConfiguration(document, system, how)
  const {
    config,
    notes,
    isChosen,
    given: settings,
    profile,
    release,
  } = overrides.length === 0 ? recorded : readConfiguration(document, system, { ...how, overrides })
  const unapplied = data.baseline === undefined ? [] : notesOnProfile({ written, config }, system, root)
  return {
    config,
    notes: [...(note === undefined ? [] : [note]), ...unapplied, ...notes],
    isChosen,
    given: settings,
    profile,
    release,
    recorded: recorded.config,
  }
}

/** A baseline outranks a profile. That is easy to miss where the file does not show the rules in which the two differ. */
function notesOnProfile(
  { written, config }: { readonly written: unknown; readonly config: unknown },
  system: System,
  root: string,
): readonly string[] {
  const name = profileIn(system, config)
  const named = name === null || name !== profileIn(system, written) ? "" : resolveProfile(root, name, system)
  const unlike = (typeof named === "string" ? [] : listProfileOverrides(named.profile))
    .filter(({ path, value }) => partAt(written, path) === undefined && partAt(config, path) !== value)
    .filter(({ path }) => !isSwitchedOff(system, config, path))
    .map(({ path }) => formatPath(path))
  if (unlike.length === 0) return []
  const set = `--set ${formatPath(profilePath(system) ?? [])}=${name}`
  return [
    `This trace takes ${formatFirstNames(unlike)} from its baseline, not from its profile. To apply the profile, use ${set}.`,
  ]
}

const formatFirstNames = (names: readonly string[]): string =>
  `${names.slice(0, 3).join(", ")}${names.length > 3 ? ` and ${names.length - 3} more` : ""}`

/** The baseline of a system. A user's model has none, even if it has the name of one of ours. */
function ownBaseline({ name, config }: System): TraceBaseline | undefined {
  const baseline = readBaseline(name)
  const paths = fixedPaths(baseline.frozen)
  const fits = paths.length > 0 && paths.every((id) => shapesAt(shapeOf(config), id.split(".")).length > 0)
  return fits ? baseline : undefined
}

function checkBaselineName(name: string, document: SpecDocument, system: System): BaselineName {
  const known = baselineNames.find((one) => one === name)
  if (known === "none" || (known !== undefined && ownBaseline(system) !== undefined)) return known
  const says =
    known === undefined
      ? `expected one of ${baselineNames.join(", ")}, found ${name}; if a newer version of Quorate wrote this trace, use that version`
      : `expected none, found ${name}, which has no values for this model ${system.name}`
  throw inputError("BAD_TRACE", document.file, [{ ...document.place(["baseline"]), says: `baseline: ${says}` }])
}

/**
 * Tells a trace of format 1 from one that a person wrote, although neither names a baseline. Every version wrote all keys that it
 * had, and a person writes a few. In between, a file counts as format 1 if it has more than half of the keys.
 */
function inferBaseline(written: unknown, { found }: TraceData, system: System): BaselineChoice {
  const baseline = ownBaseline(system)
  const added = baseline === undefined ? {} : addedKeys(baseline)
  const all = baseline?.frozen ?? collectDefaults(shapeOf(system.config))
  const always = fixedPaths(all).filter((id) => !Object.hasOwn(added, id))
  const missing = findMissingPaths(written, all).filter((id) => always.includes(id))
  if (missing.length === 0) return { baseline: baseline === undefined ? "none" : "format-1" }
  if (Object.keys(added).length === 0) return {}
  if (missing.length * 2 < always.length) {
    const note = `Read as a trace of an earlier version, although its config lacks ${formatFirstNames(missing)}. Keys that it lacks have their former values, whatever the profile. Add \`baseline: format-1\` to confirm that, or keep only the keys that a scenario would have.`
    return { baseline: "format-1", note }
  }
  if (found === undefined || found.by === "hand") return {}
  return {
    note: "A search found this trace, but it has neither a baseline nor a complete config. So its config is read as in a scenario, with the current defaults. Remove `found` to confirm that, or add `baseline: format-1` for the values of earlier versions.",
  }
}
