// Compares the version of a release with others. This is apart from `release.ts`, because importing that file loads all models.

import { compareVersions } from "../formats/spec/versions.ts"

/** A version in the form that the table of defaults takes. Undefined is the latest. */
export const toRelease = (version: string | undefined): { isBefore(other: string): boolean } => ({
  isBefore: (other) => version !== undefined && compareVersions(version, other) < 0,
})
