import { dotted, refusal } from "../../support/problem.ts"
import { defaultsIn, shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import { asMeant } from "../spec/as-meant.ts"
import { type Configuration, choicesOf, profileIn, profilePath, readConfiguration } from "../spec/configuration.ts"
import { isSwitchedOff } from "../spec/optional-part.ts"
import { type Override, overridesOf } from "../spec/overrides.ts"
import { profileFor } from "../spec/profiles.ts"
import type { System } from "../spec/system.ts"
import { addedKeys, type Baseline, baselineOf, completed, fixedPaths, missingIn, valuesOf } from "./baseline.ts"
import { type BaselineName, baselineNames, type TraceData } from "./trace.ts"

/** How the `config` of a trace is read: on a baseline, or without one as in a scenario. */
interface Reading {
  readonly baseline?: BaselineName
  readonly note?: string
}

/** The configuration of a trace. `recorded` is the complete configuration without the overrides. */
export function readTraceConfig(
  given: SpecDocument,
  data: TraceData,
  system: System,
  systems: readonly System[],
  { overrides, root }: { readonly overrides: readonly Override[]; readonly root: string },
): Pick<Configuration, "config" | "notes" | "isChosen"> & { readonly recorded: unknown } {
  const shape = { properties: { config: shapeOf(system.config) } }
  const meant = asMeant({ ...given, data: { config: data.config ?? {} } }, shape, system.knownSettings ?? [])
  const written = partAt(meant.data, ["config"])
  const { baseline, note }: Reading =
    data.baseline === undefined ? readingOf(written, data, system) : { baseline: checked(data.baseline, given, system) }
  const values = valuesOf(baseline ?? "none", system.name, written)
  const document = { ...meant, data: { config: completed(written, values) } }
  const implied = Object.entries(system.impliedBySteps ?? {})
    .filter(([name]) => baseline === undefined && data.steps.some(({ action }) => action === name))
    .flatMap(([, settings]) => overridesOf(settings))
  const how = { root, implied, code: "BAD_TRACE", isComplete: baseline !== undefined } as const
  const recorded = readConfiguration(document, system, systems, how)
  const { config, notes, isChosen } =
    overrides.length === 0 ? recorded : readConfiguration(document, system, systems, { ...how, overrides })
  const unapplied = data.baseline === undefined ? [] : notesOnProfile({ written, config }, system, systems, root)
  return {
    config,
    notes: [...(note === undefined ? [] : [note]), ...unapplied, ...notes],
    isChosen,
    recorded: recorded.config,
  }
}

/** A baseline outranks a profile. That is easy to miss where the file does not show the rules in which the two differ. */
function notesOnProfile(
  { written, config }: { readonly written: unknown; readonly config: unknown },
  system: System,
  systems: readonly System[],
  root: string,
): readonly string[] {
  const name = profileIn(system, config)
  const named = name === null || name !== profileIn(system, written) ? "" : profileFor(root, name, system, systems)
  const unlike = (typeof named === "string" ? [] : choicesOf(named.profile))
    .filter(({ path, value }) => partAt(written, path) === undefined && partAt(config, path) !== value)
    .filter(({ path }) => !isSwitchedOff(system, config, path))
    .map(({ path }) => dotted(path))
  if (unlike.length === 0) return []
  const set = `--set ${dotted(profilePath(system) ?? [])}=${name}`
  return [
    `This trace takes ${firstOf(unlike)} from its baseline, not from its profile. To apply the profile, use ${set}.`,
  ]
}

const firstOf = (names: readonly string[]): string =>
  `${names.slice(0, 3).join(", ")}${names.length > 3 ? ` and ${names.length - 3} more` : ""}`

/** The baseline of a system. A user's model has none, even if it has the name of one of ours. */
function ownBaseline({ name, config }: System): Baseline | undefined {
  const baseline = baselineOf(name)
  const paths = fixedPaths(baseline.frozen)
  const fits = paths.length > 0 && paths.every((id) => shapesAt(shapeOf(config), id.split(".")).length > 0)
  return fits ? baseline : undefined
}

function checked(name: string, document: SpecDocument, system: System): BaselineName {
  const known = baselineNames.find((one) => one === name)
  if (known === "none" || (known !== undefined && ownBaseline(system) !== undefined)) return known
  const says =
    known === undefined
      ? `expected one of ${baselineNames.join(", ")}, found ${name}; if a newer version of Quorate wrote this trace, use that version`
      : `expected none, found ${name}, which has no values for this model ${system.name}`
  throw refusal("BAD_TRACE", document.file, [{ ...document.place(["baseline"]), says: `baseline: ${says}` }])
}

/**
 * Tells a trace of format 1 from one that a person wrote, although neither names a baseline. Every version wrote all keys that it
 * had, and a person writes a few. In between, a file counts as format 1 if it has more than half of the keys.
 */
function readingOf(written: unknown, { found }: TraceData, system: System): Reading {
  const baseline = ownBaseline(system)
  const added = baseline === undefined ? {} : addedKeys(baseline)
  const all = baseline?.frozen ?? defaultsIn(shapeOf(system.config))
  const always = fixedPaths(all).filter((id) => !Object.hasOwn(added, id))
  const missing = missingIn(written, all).filter((id) => always.includes(id))
  if (missing.length === 0) return { baseline: baseline === undefined ? "none" : "format-1" }
  if (Object.keys(added).length === 0) return {}
  if (missing.length * 2 < always.length) {
    const note = `Read as a trace of an earlier version, although its config lacks ${firstOf(missing)}. Keys that it lacks have their former values, whatever the profile. Add \`baseline: format-1\` to confirm that, or keep only the keys that a scenario would have.`
    return { baseline: "format-1", note }
  }
  if (found === undefined || found.by === "hand") return {}
  return {
    note: "A search found this trace, but it has neither a baseline nor a complete config. So its config is read as in a scenario, with the current defaults. Remove `found` to confirm that, or add `baseline: format-1` for the values of earlier versions.",
  }
}
