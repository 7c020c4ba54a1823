import { hashSources } from "./hash-sources.ts"
import { packageRoot } from "./package-root.ts"

/** The bundler replaces this name with the id (`scripts/build-id.js`), because a package does not have all the sources. */
declare const BUNDLED_BUILD_ID: string | undefined

let id = typeof BUNDLED_BUILD_ID === "string" ? BUNDLED_BUILD_ID : undefined

/** Identifies the code and data that are running. Unlike a version, which many commits share, it says which runs a seed gives. */
export function buildId(): string {
  id ??= hashSources(packageRoot)
  return id
}

/** The id as every text prints it. Stored traces and generated pages never have it, so that they do not change with each commit. */
export const formatBuild = (): string => `build ${buildId()}`
