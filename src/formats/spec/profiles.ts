/**
 * A profile makes a model behave like one release, such as `kafka-2.0`. Its file in `spec/profiles` has little more
 * than the version. Its rule choices are computed from the `history` of each rule in `spec/rules`, which says in which
 * releases the rule had another value. So a release needs no file: it gets a profile with exactly its own rules.
 */
import { existsSync, readdirSync } from "node:fs"
import { join } from "node:path"
import * as z from "zod"
import { findNearest, formatSuggestion, joinTruncated } from "../../support/nearest.ts"
import { type InputProblem, inputError } from "../../support/problem.ts"
import { checkDocument } from "../../support/validate.ts"
import { readDocument, type SpecDocument } from "../../support/yaml/document.ts"
import { profileChoices } from "./choices.ts"
import { type ChoiceHistories, findFormerBehaviour, readHistories, readUncheckedHistories } from "./history.ts"
import { parseReleaseName } from "./release-names.ts"
import type { FormerBehaviour } from "./rules.ts"
import type { System } from "./system.ts"
import { compareVersions, releaseLineOf, versionSchema } from "./versions.ts"

const systemName = z.string().min(1)

/** A version that scenarios can name. What it did differently follows from the histories in `spec/rules`. */
export const profileSchema = z.strictObject({
  name: z.string().regex(/^[\w.-]+$/, "a name such as kafka-2.0"),
  system: z.union([systemName, z.array(systemName).min(1)]).meta({
    description: "The system that it is a version of: a name that `quorate list` shows. Or a list of several.",
  }),
  version: versionSchema.meta({ description: "The release that was read." }),
  about: z
    .string()
    .min(1)
    .meta({ description: "In a sentence, what was new in it among the things that are modelled." }),
})

/** A version of one system. A release that is a version of several has a profile of the same name for each of them. */
export interface Profile extends Omit<z.infer<typeof profileSchema>, "system"> {
  readonly system: string
  /** By choice, in the order of the configuration: what the version did differently, and what ended that. */
  readonly choices: Readonly<Record<string, Omit<FormerBehaviour, "from" | "bug">>>
}

const folder = "spec/profiles"

/** `localeCompare` with options would build one for each comparison. */
let collator: Intl.Collator | undefined

/** The names of the profiles of a package, from the oldest version on. */
export function listProfileNames(root: string): readonly string[] {
  const all = existsSync(join(root, folder)) ? readdirSync(join(root, folder)) : []
  collator ??= new Intl.Collator("en", { numeric: true })
  return all
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => file.slice(0, -".yaml".length))
    .sort(collator.compare)
}

/** All profiles of a package. Fails with BAD_SPEC where a profile or a history names something that these systems lack. */
export function readProfiles(root: string, systems: readonly System[]): readonly Profile[] {
  return listProfileNames(root).flatMap((name) => {
    const file = readProfileFile(root, name)
    const problems = checkSystems(file.document, file.systems, systems)
    if (problems.length > 0) throw inputError("BAD_SPEC", file.document.file, problems)
    return systems.flatMap((system) => buildProfile(file, system, readHistories(root, systems)))
  })
}

/** The profiles of one system. They need no other system to be loaded. */
export const readProfilesOf = (root: string, system: System): readonly Profile[] =>
  listProfileNames(root).flatMap((name) =>
    buildProfile(readProfileFile(root, name), system, readUncheckedHistories(root)),
  )

/** A profile that a configuration names, with a note if the given text needed an interpretation. */
export interface ResolvedProfile {
  readonly profile: Profile
  readonly note?: string
}

/**
 * The profile that a text means to a system: one by its name, or that of a release such as `2.8.2`. A release line
 * means its first release, unless a profile has that name. Returns an error message if there is none.
 */
export function resolveProfile(root: string, given: string, system: System): ResolvedProfile | string {
  const named = listProfileNames(root).includes(given) ? readProfileFile(root, given) : undefined
  const [own] = named ? buildProfile(named, system, readUncheckedHistories(root)) : []
  if (own !== undefined) return { profile: own }
  const all = readProfilesOf(root, system)
  const { product = "", version, note } = parseReleaseName(given) ?? {}
  // The product of which this system has profiles: `kafka` for `kafka-2.0`.
  const ofSystem = all[0]?.name.slice(0, all[0].name.lastIndexOf("-"))
  const isOther = product !== "" && ofSystem !== product
  if (named !== undefined && (isOther || version === undefined))
    return `expected a profile of ${system.name}, found ${given}, which is one of ${named.systems[0]}`
  if (version === undefined || ofSystem === undefined)
    return describeUnknownProfile(
      given,
      all.map(({ name }) => name),
    )
  if (isOther) return `expected a release of ${ofSystem}, found ${given}`
  const exact = all.find(({ name }) => name === `${ofSystem}-${version}`)
  const found =
    exact === undefined
      ? deriveProfile(root, { product: ofSystem, version, given: note ? version : given }, all, system)
      : { profile: exact }
  if (note === undefined) return found
  return typeof found === "string"
    ? `${found}. ${note}`
    : { ...found, note: [note, found.note ?? []].flat().join(". ") }
}

/** The profile of a release, if the release is one of the system. `all` are the system's profiles that have a file. */
function deriveProfile(
  root: string,
  { product, version, given }: { readonly product: string; readonly version: string; readonly given: string },
  all: readonly Profile[],
  system: System,
): ResolvedProfile | string {
  const { startsWith, endsWith } = system
  if (endsWith !== undefined && compareVersions(version, endsWith.version) >= 0)
    return `expected a release before ${endsWith.version}, found ${given}: ${endsWith.because}. The newest profile is ${all.at(-1)?.name}`
  const before = all.findLast((one) => compareVersions(one.version, version) <= 0)
  if (before === undefined) {
    const why = startsWith === undefined ? "; the" : `: ${startsWith.because}. The`
    return `expected a release from ${all[0]?.version} on, found ${given}${why} first profile is ${all[0]?.name}`
  }
  if (compareVersions(before.version, version) === 0) return { profile: before }
  // The version, padded with zeros to at least three numbers.
  const full = [...version.split("."), "0", "0"].slice(0, Math.max(3, version.split(".").length)).join(".")
  // A file that is written for other systems still gives the release its name.
  const file = listProfileNames(root)
    .filter((name) => name.startsWith(`${product}-`))
    .map((name) => readProfileFile(root, name).profile)
    .find((one) => compareVersions(one.version, version) === 0)
  const profile: Profile = {
    ...(file ?? {
      name: `${product}-${full}`,
      version: full,
      about: "Its rules follow from the history of each rule.",
    }),
    system: system.name,
    choices: choicesAt(version, system, readUncheckedHistories(root)),
  }
  const isNewer = before === all.at(-1) && compareVersions(releaseLineOf(version), before.version) > 0
  return isNewer
    ? { profile, note: `${given} is newer than the releases that Quorate knows, so it has the rules of ${before.name}` }
    : { profile }
}

/** The message for a name that no profile has: the nearest name, and all valid ones. */
export function describeUnknownProfile(name: string, valid: readonly string[]): string {
  const meant = findNearest(name, valid)
  const near = meant === undefined ? "" : `; did you mean ${meant}?`
  const all = valid.length === 0 ? "; there are none" : `${near === "" ? ";" : ""} valid: ${joinTruncated(valid)}`
  return `expected a known profile, found ${name}${near}${all}`
}

interface ProfileFile {
  readonly document: SpecDocument
  readonly profile: z.infer<typeof profileSchema>
  readonly systems: readonly string[]
}

function readProfileFile(root: string, name: string): ProfileFile {
  const document = readDocument(join(root, folder, `${name}.yaml`))
  const profile = checkDocument(document, profileSchema)
  const problems = checkName(document, profile.name, name)
  if (problems.length > 0) throw inputError("BAD_SPEC", document.file, problems)
  return { document, profile, systems: [profile.system].flat() }
}

/** None if the file is not about this system. */
const buildProfile = (
  { profile, systems }: ProfileFile,
  system: System,
  histories: ChoiceHistories,
): readonly Profile[] =>
  systems.includes(system.name)
    ? [{ ...profile, system: system.name, choices: choicesAt(profile.version, system, histories) }]
    : []

/** What a system did differently in a version. */
const choicesAt = (version: string, system: System, histories: ChoiceHistories): Profile["choices"] =>
  Object.fromEntries(
    profileChoices(system).flatMap(({ id }) => {
      const former = findFormerBehaviour(histories.get(id) ?? [], version)
      if (former === undefined) return []
      const { from: _from, bug: _bug, ...rest } = former
      return [[id, rest] as const]
    }),
  )

function checkName(document: SpecDocument, name: string, file: string): readonly InputProblem[] {
  if (name === file) return []
  return [{ ...document.place(["name"]), says: `name: expected ${file}, like the name of the file, found ${name}` }]
}

function checkSystems(
  document: SpecDocument,
  names: readonly string[],
  systems: readonly System[],
): readonly InputProblem[] {
  const versioned = systems.filter(({ profileAt }) => profileAt !== undefined).map((system) => system.name)
  return names
    .filter((name) => !versioned.includes(name))
    .map((name) => ({
      ...document.place(["system"]),
      says: `system: expected a system with versions, found ${name}${formatSuggestion(name, versioned)}`,
    }))
}
