/**
 * Computes the configuration of a trace file. If the file names a baseline, a frozen copy of the defaults, its missing
 * keys come from there, so a saved trace outlasts changes of the defaults. A hand-written trace without a baseline is
 * read like a scenario. Files of the first format name no baseline either, and are recognized by their many keys.
 */

import { joinTruncated } from "../../support/nearest.ts"
import { formatPath, inputError } from "../../support/problem.ts"
import { collectDefaults, shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import {
  addedKeys,
  fillDefaults,
  findMissingPaths,
  fixedPaths,
  readBaseline,
  readBaselineValues,
  type TraceBaseline,
} from "../baseline/baseline.ts"
import { type BaselineName, baselineNames } from "../baseline/names.ts"
import { inferBaseline } from "../migrations/trace/early-config.ts"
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
import { type Guess, type ResolvedCluster, resolveCluster } from "../spec/resolve-cluster.ts"
import type { System } from "../spec/system.ts"
import { formatName } from "../stored/formats.ts"
import type { TraceData } from "./trace.ts"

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

interface TraceConfig extends Pick<ResolvedConfiguration, "config" | "notes" | "isChosen">, GivenSettings {
  readonly guess?: Guess | undefined
  /** The complete configuration without the overrides. */
  readonly recorded: unknown
}

/** The configuration of a trace. */
export function readTraceConfig(
  given: SpecDocument,
  data: TraceData,
  system: System,
  { overrides, root, implied: byEvents = [] }: TraceConfigOptions,
): TraceConfig {
  const shape = { properties: { config: shapeOf(system.config) } }
  const meant = normaliseDocument({ ...given, data: { config: data.config ?? {} } }, shape, system.knownSettings ?? [])
  const written = partAt(meant.data, ["config"])
  const { baseline, note }: BaselineChoice =
    data.baseline === undefined
      ? chooseUnnamedBaseline(written, data, system)
      : { baseline: checkBaselineName(data.baseline, given, system) }
  if (baseline !== undefined && data.extends !== undefined) {
    const says = "extends: expected it without a baseline, which has a value for every setting. Remove one of them"
    throw inputError("BAD_TRACE", given.file, [{ ...given.place(["extends"], "key"), says }])
  }
  const values = readBaselineValues(baseline ?? "none", system.name, written)
  const document = { ...meant, data: { config: fillDefaults(written, values) } }
  const implied = Object.entries(system.impliedBySteps ?? {})
    .filter(([name]) => baseline === undefined && data.steps.some(({ action }) => action === name))
    .flatMap(([, settings]) => parseOverrides(settings))
  const how = {
    root,
    implied: [...implied, ...byEvents],
    code: "BAD_TRACE",
  } as const
  const read = (set: readonly Override[]): ResolvedConfiguration & Partial<ResolvedCluster> =>
    baseline === undefined
      ? resolveCluster({ ...given, data }, system, { ...how, overrides: set })
      : readConfiguration(document, system, { ...how, overrides: set, isComplete: true })
  const recorded = read([])
  const { config, notes, assumed = [], ...rest } = overrides.length === 0 ? recorded : read(overrides)
  const unapplied = data.baseline === undefined ? [] : notesOnProfile({ written, config }, system, root)
  return {
    ...rest,
    config,
    notes: [...(note === undefined ? [] : [note]), ...unapplied, ...notes, ...assumed],
    recorded: recorded.config,
  }
}

/**
 * Notes the rules that a trace takes from its baseline, although its profile has other values for them. The baseline
 * wins, which is easy to miss, because the file does not show those rules.
 */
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
    `This trace takes ${joinTruncated(unlike, 3)} from its baseline, not from its profile. To apply the profile, use ${set}.`,
  ]
}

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

function chooseUnnamedBaseline(written: unknown, { format, found }: TraceData, system: System): BaselineChoice {
  if (format === formatName("trace")) return {}
  const baseline = ownBaseline(system)
  const added = baseline === undefined ? {} : addedKeys(baseline)
  const all = baseline?.frozen ?? collectDefaults(shapeOf(system.config))
  const always = fixedPaths(all).filter((id) => !Object.hasOwn(added, id))
  return inferBaseline({
    always,
    missing: findMissingPaths(written, all).filter((id) => always.includes(id)),
    hasBaseline: baseline !== undefined,
    hasAddedKeys: Object.keys(added).length > 0,
    isFoundBySearch: found !== undefined && found.by !== "hand",
  })
}
