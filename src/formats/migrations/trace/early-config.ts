// Early traces name no baseline, and neither do those that people write. Every version wrote all keys that it had, and
// a person writes a few. In between, a file counts as early if it has more than half of the keys.

import { joinTruncated } from "../../../support/nearest.ts"

/** What a file of format 1 without a baseline has of a model's configuration. */
interface WrittenKeys {
  /** The paths that every version wrote. */
  readonly always: readonly string[]
  /** Those among them that the file lacks. */
  readonly missing: readonly string[]
  /** Whether the model has a baseline. A user's model has none. */
  readonly hasBaseline: boolean
  /** Whether the model has got keys since the first version. */
  readonly hasAddedKeys: boolean
  readonly isFoundBySearch: boolean
}

/** The baseline of such a file. Without one, it is read like a scenario. */
export function inferBaseline({ always, missing, hasBaseline, hasAddedKeys, isFoundBySearch }: WrittenKeys): {
  readonly baseline?: "format-1" | "none"
  readonly note?: string
} {
  if (missing.length === 0) return { baseline: hasBaseline ? "format-1" : "none" }
  if (!hasAddedKeys) return {}
  if (missing.length * 2 < always.length) {
    const note = `Read as a trace of an earlier version, although its config lacks ${joinTruncated(missing, 3)}. Keys that it lacks have their former values, whatever the profile. Add \`baseline: format-1\` to confirm that, or keep only the keys that a scenario would have.`
    return { baseline: "format-1", note }
  }
  if (!isFoundBySearch) return {}
  return {
    note: "A search found this trace, but it has neither a baseline nor a complete config. So its config is read as in a scenario, with the current defaults. Remove `found` to confirm that, or add `baseline: format-1` for the values of earlier versions.",
  }
}
