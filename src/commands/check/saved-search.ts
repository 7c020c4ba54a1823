// Saves an exhaustive search in a checkpoint file, and decides whether an existing file belongs to the search that is
// asked for. The file's `of` is its identity, as JSON.

import * as z from "zod"
import { sameData } from "../../engine/data.ts"
import { type Checkpoint, type KnownStates, readKnownStates } from "../../engine/index.ts"
import {
  hasSameStates,
  isFormerSearch,
  parseFormerIdentity,
  type SearchOrigin,
} from "../../formats/migrations/saved-search.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { scenarioSchema } from "../../formats/spec/scenario-schema.ts"
import { buildId } from "../../support/build-id.ts"
import { tryParseJson } from "../../support/collections.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatList } from "../../support/text.ts"
import { version } from "../../support/version.ts"
import type { CheckHost } from "./host.ts"
import type { CheckOptions } from "./options.ts"
import { describeQuestion, hashData } from "./question.ts"

const identitySchema = z.object({
  version: z.string(),
  build: z.string(),
  revision: z.int(),
  config: z.unknown(),
  /** The hash of each part of the question, so that a refusal can name those that differ. */
  question: z.record(z.string(), z.string()),
})

type Identity = z.infer<typeof identitySchema>

const describeModel = ({ system, config }: Scenario) => ({ system, config, revision: system.revision?.(config) ?? 0 })

function identify(scenario: Scenario, request: CheckOptions): Identity {
  const { config, revision } = describeModel(scenario)
  const hashes = Object.entries(describeQuestion(scenario, request)).map(([key, part]) => [key, hashData(part)])
  return { version: version(), build: buildId(), revision, config, question: Object.fromEntries(hashes) }
}

/** The `of` of a search that begins now. */
export const formatIdentity = (scenario: Scenario, request: CheckOptions): string =>
  JSON.stringify(identify(scenario, request))

const parseIdentity = (of: string): (SearchOrigin & Partial<Pick<Identity, "question">>) | undefined =>
  identitySchema.safeParse(tryParseJson(of)).data ?? parseFormerIdentity(of)

/** What a check may do with a saved search. */
type SavedSearchUse =
  /** This build has saved it for the same question. */
  | { readonly kind: "resume"; readonly of: string }
  /** Another build has saved the same states, but has checked them with its own rules and properties. */
  | { readonly kind: "distrust"; readonly of: string; readonly savedBy: string }
  /** An earlier revision of the model has searched the same scenario, so the saved states are of no use. */
  | { readonly kind: "restart" }

/** Throws if the file has a different search. Such a file is never replaced, because the user may have named it by mistake. */
export function chooseUse(
  known: KnownStates,
  scenario: Scenario,
  request: CheckOptions,
  asked: Pick<KnownStates, "properties" | "all" | "symmetry">,
): SavedSearchUse {
  const { of, properties, all, symmetry } = known
  const saved = known.model === scenario.model.name ? parseIdentity(of) : undefined
  if (saved === undefined) throw otherSearchError(["the model"])
  if (saved.build === buildId()) {
    const { question } = identify(scenario, request)
    const keys = Object.keys({ ...question, ...saved.question })
    const differing = keys.filter((key) => question[key] !== saved.question?.[key])
    if (differing.length > 0) throw otherSearchError(differing)
    return { kind: "resume", of }
  }
  const model = describeModel(scenario)
  if (hasSameStates(saved, model)) {
    if (!sameData({ properties, all, symmetry }, asked)) throw otherSearchError(["properties, --all or --symmetry"])
    return { kind: "distrust", of, savedBy: saved.build ? `build ${saved.build}` : `Quorate ${saved.version}` }
  }
  if (isFormerSearch(saved, model)) return { kind: "restart" }
  throw otherSearchError(["config"])
}

/**
 * One change by the user can change several derived parts of the question. So the error names the flags that differ, or
 * else the keys of the scenario, and the derived parts only if nothing else differs.
 */
function otherSearchError(differing: readonly string[]): QuorateError {
  const flags = differing.filter((name) => name.startsWith("--"))
  const keys = differing.includes("config") ? ["config"] : differing.filter((name) => name in scenarioSchema.shape)
  const names = [flags, keys].find(({ length }) => length > 0) ?? differing
  return new QuorateError(
    "FILE",
    `the saved search cannot be resumed: it belongs to another search, which differs in ${formatList(names)}. Delete the file, or name another one`,
  )
}

/** What a saved search says about itself, if the file exists. */
export function readSavedSearch({ checkpoint }: CheckHost, file: string): KnownStates | undefined {
  const { load, close } = checkpoint?.(file, Number.POSITIVE_INFINITY) ?? {}
  try {
    return load && withFileName(file, () => readKnownStates(load))
  } finally {
    close?.()
  }
}

/** The states that a saved search knows, to compare random runs with them. They do not depend on its properties. */
export function loadKnownStates(host: CheckHost, file: string, scenario: Scenario): KnownStates {
  const known = readSavedSearch(host, file)
  if (known === undefined) throw new QuorateError("FILE", `${file}: there is no saved search`)
  const saved = known.model === scenario.model.name && !known.symmetry ? parseIdentity(known.of) : undefined
  if (saved !== undefined && hasSameStates(saved, describeModel(scenario))) return known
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
