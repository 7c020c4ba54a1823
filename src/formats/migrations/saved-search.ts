// Saved searches of earlier versions. Up to 0.6.0 a file's identity was `VERSION@BUILD+REVISION CONFIG`, which leaves
// out exemptions such as `allowedLosses`. A "later choice" is a rule choice that was added after the first version.

import { sameData } from "../../engine/data.ts"
import { isRecord, tryParseJson } from "../../support/collections.ts"
import { partAt } from "../../support/validate.ts"
import { listLaterChoices } from "../baseline/later-choices.ts"
import { dropIneffectiveChoices } from "../spec/configuration.ts"
import { applyOverrides } from "../spec/overrides.ts"
import type { System } from "../spec/system.ts"
import { compareVersions } from "../spec/versions.ts"

/** Who began a saved search, and on which model. */
export interface SearchOrigin {
  readonly version: string
  /** Files from before build ids have none. */
  readonly build: string | undefined
  /** A model's revision goes up when a fix changes its states. */
  readonly revision: number
  readonly config: unknown
}

/** The model of the search that is asked for. */
interface SearchedModel {
  readonly system: System
  readonly config: unknown
  readonly revision: number
}

/** Reads the identity that 0.6.0 and earlier wrote. */
export function parseFormerIdentity(of: string): SearchOrigin | undefined {
  const [, version, build, revision = 0, text = ""] = /^([^\s@+]*)(?:@(\w+))?(?:\+(\d+))? (.*)$/s.exec(of) ?? []
  const config = tryParseJson(text)
  return version === undefined || !isRecord(config) ? undefined : { version, build, revision: Number(revision), config }
}

const meansSameConfig = (written: unknown, { system, config }: SearchedModel): boolean =>
  sameData(dropIneffectiveChoices(system, written), dropIneffectiveChoices(system, config))

/** Whether a saved search has the states of a model, although its configuration may lack the later choices. */
export function hasSameStates(saved: SearchOrigin, asked: SearchedModel): boolean {
  if (saved.revision !== asked.revision) return false
  const missing = listLaterChoices(asked.system).filter(({ path }) => partAt(saved.config, path) === undefined)
  const former = missing.map(({ id, path, before }) => ({ text: `${id}=${before}`, path, value: before }))
  return meansSameConfig(applyOverrides(asked.system, saved.config, former), asked)
}

/** The keys below which 0.6.0 had other numbers for what a scenario omits. */
const changedDefaults = ["topics", "produceRequests", "offsetsTopic", "stateTopic"]

/** Whether the sizes and the budgets that both configurations have are equal. */
const hasSameNumbers = (saved: unknown, asked: unknown): boolean =>
  isRecord(saved)
    ? Object.keys(saved).every(
        (key) => changedDefaults.includes(key) || hasSameNumbers(saved[key], partAt(asked, [key])),
      )
    : typeof saved !== "number" || asked === undefined || saved === asked

/**
 * Whether an earlier version seems to have searched the same scenario file, with other defaults or another model. Its
 * rule choices say nothing about that, because they follow from the defaults too.
 */
export function isFormerSearch(saved: SearchOrigin, asked: SearchedModel): boolean {
  const isEarlier =
    compareVersions(saved.version.replace(/-.*/, ""), "0.7.0") < 0 ||
    saved.revision < asked.revision ||
    listLaterChoices(asked.system).some(({ path }) => partAt(saved.config, path) === undefined)
  return isEarlier && hasSameNumbers(saved.config, asked.config)
}
