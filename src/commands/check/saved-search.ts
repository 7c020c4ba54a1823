// Saves an exhaustive search in a checkpoint file, and decides whether an existing file belongs to the search that is
// asked for. The file's `of` is its identity, as `formatIdentity` writes it. A model's `revision` goes up when a fix
// changes its states. A "later choice" is a rule choice that was added after the first version, and `before` is the
// value that keeps the earlier behaviour.
import { sameData } from "../../engine/data.ts"
import { type Checkpoint, type KnownStates, readKnownStates } from "../../engine/index.ts"
import { dropIneffectiveChoices } from "../../formats/spec/configuration.ts"
import { applyOverrides } from "../../formats/spec/overrides.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { listLaterChoices, upgradeConfiguration } from "../../formats/trace/later-choices.ts"
import { buildId } from "../../support/build-id.ts"
import { QuorateError } from "../../support/errors.ts"
import { partAt } from "../../support/validate.ts"
import { version } from "../../support/version.ts"
import type { CheckHost } from "./host.ts"
import type { CheckOptions } from "./options.ts"

type SearchTarget = Pick<Scenario, "config" | "system" | "model">

const revisionOf = ({ system, config }: SearchTarget): number => system.revision?.(config) ?? 0

/**
 * Identifies a search, besides its model and properties, as `VERSION@BUILD+REVISION CONFIG`. The version and the build are those that
 * began the search. A revision of 0 is left out, and files from before build ids have no `@BUILD`.
 */
const formatIdentity = (scenario: SearchTarget): string =>
  `${version()}@${buildId()}${revisionOf(scenario) === 0 ? "" : `+${revisionOf(scenario)}`} ${JSON.stringify(scenario.config)}`

const parseRevision = (of: string): number => Number(/^\S+\+(\d+) /.exec(of)?.[1] ?? 0)

/**
 * The identity under which a saved search continues. A file of an earlier version has another number and may lack choices
 * that were added later; if it means the same configuration, the search keeps the identity of the file.
 */
export function resolveSearchIdentity(scenario: SearchTarget, load: Checkpoint["load"]): string {
  const known = load === undefined ? undefined : readKnownStates(load)
  return known !== undefined && matchesScenario(known, scenario) ? known.of : formatIdentity(scenario)
}

/**
 * Names the build that began a saved search, if it is another one and the search is the one that is asked for now. A file of a
 * different search is never replaced, because the user may have named it by mistake.
 */
export function findOtherBuild(
  load: Checkpoint["load"],
  scenario: SearchTarget,
  asked: Pick<KnownStates, "properties" | "all" | "symmetry">,
): string | undefined {
  if (load === undefined) return undefined
  const known = readKnownStates(load)
  const { properties, all, symmetry } = known
  if (!matchesScenario(known, scenario) || !sameData({ properties, all, symmetry }, asked)) return undefined
  const [, savedVersion, build] = /^([^\s@+]*)(?:@(\w+))?/.exec(known.of) ?? []
  if (build === buildId()) return undefined
  return build === undefined ? `Quorate ${savedVersion}` : `build ${build}`
}

/** Whether a saved search is of the model and the configuration of a scenario. */
function matchesScenario({ model: searched, of }: KnownStates, scenario: SearchTarget): boolean {
  if (searched !== scenario.model.name || parseRevision(of) !== revisionOf(scenario)) return false
  const written = parseConfig(of)
  return written !== null && meansSameConfig(upgradeConfiguration(scenario.system, written), scenario)
}

const meansSameConfig = (written: unknown, { system, config }: SearchTarget): boolean =>
  sameData(dropIneffectiveChoices(system, written), dropIneffectiveChoices(system, config))

/** The configuration in the identity of a saved search, or null if it has none. */
function parseConfig(of: string): unknown {
  const [, written = "null"] = /^\S+ (.*)$/s.exec(of) ?? []
  try {
    return JSON.parse(written)
  } catch {
    return null
  }
}

/**
 * Whether an earlier version of Quorate saved a search of this scenario. Its states are of no use if the model has changed
 * since, so the search then begins again. A file is from an earlier version if it has a lower revision, or lacks a choice.
 */
export function isFormerSearch(load: Checkpoint["load"], scenario: SearchTarget): boolean {
  if (load === undefined) return false
  const { model, system, config } = scenario
  const { model: searched, of } = readKnownStates(load)
  const written = parseConfig(of)
  const later = listLaterChoices(system)
  if (searched !== model.name || written === null) return false
  if (later.every(({ path }) => partAt(written, path) !== undefined))
    return parseRevision(of) < revisionOf(scenario) && meansSameConfig(written, scenario)
  const changed = later.filter(({ path, before }) => (partAt(written, path) ?? before) === before)
  const current = changed.map(({ id, path }) => ({ text: id, path, value: partAt(config, path) }))
  return meansSameConfig(applyOverrides(system, written, current), scenario)
}

/** Opens a saved search to read it, if the file exists. */
export const openSavedSearch = ({ checkpoint }: CheckHost, file: string): Checkpoint["load"] =>
  checkpoint?.(file, Number.POSITIVE_INFINITY).load

/** The states that a saved search knows, to compare random runs with them. */
export function loadKnownStates(host: CheckHost, file: string, scenario: Scenario): KnownStates {
  const load = openSavedSearch(host, file)
  if (load === undefined) throw new QuorateError("FILE", `${file}: there is no saved search`)
  const known = withFileName(file, () => readKnownStates(load))
  if (matchesScenario(known, scenario) && !known.symmetry) return known
  throw new QuorateError(
    "FILE",
    `${file}: the search saved there has a different model or configuration, or used symmetry`,
  )
}

/** Names the file in errors of the engine, which knows no files. */
export function withFileName<T>(file: string | undefined, work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (file === undefined || !(error instanceof QuorateError && error.code === "FILE")) throw error
    if (error.message.startsWith(file)) throw error
    throw new QuorateError("FILE", `${file}: ${error.message}`, { cause: error })
  }
}

/** The file in which a search saves itself. */
export interface CheckpointStatus {
  readonly file: string
  /** Whether a search can continue from the file, if only from an earlier save. */
  readonly resumable: boolean
  /** Why the last save failed, or null. */
  readonly failure: string | null
}

/** The saving of a search, which continues where a save fails. */
interface CheckpointWriter {
  readonly checkpoint: Checkpoint
  result(): CheckpointStatus
}

/**
 * Saves a search in the file that the user has named, if any. A search of an hour must not end because a disk is full for a
 * minute. So the first failure is only a warning, and the search tries again when the next save is due.
 */
export function newCheckpointWriter(
  host: CheckHost,
  { checkpoint: file, checkpointEvery = 60 }: CheckOptions,
): CheckpointWriter | undefined {
  const place = file === undefined ? undefined : host.checkpoint?.(file, checkpointEvery)
  if (file === undefined || place === undefined) return undefined
  let hasWarned = false
  let resumable = place.load !== undefined
  let failure: string | null = null

  return {
    checkpoint: {
      ...place,
      save(parts) {
        try {
          place.save(parts)
          failure = null
          resumable = true
        } catch (error) {
          if (!(error instanceof QuorateError && error.code === "FILE")) throw error
          failure = error.message
          if (hasWarned) return
          hasWarned = true
          host.status("")
          host.err(`note: ${failure}. The search continues`)
        }
      },
    },
    result: () => ({ file, resumable, failure }),
  }
}
