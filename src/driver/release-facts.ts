// It is apart from `release.ts`, which loads all models.

import { compareVersions } from "../formats/spec/versions.ts"

/** A version in the form that the table of defaults takes. Undefined is the latest. */
export const toRelease = (version: string | undefined): { isBefore(other: string): boolean } => ({
  isBefore: (other) => version !== undefined && compareVersions(version, other) < 0,
})
