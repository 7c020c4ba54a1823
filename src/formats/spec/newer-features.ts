import { type DataPath, formatPath } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import type { Override } from "./overrides.ts"
import type { Profile } from "./profiles.ts"
import type { NewerFeature, System } from "./system.ts"
import { compareVersions } from "./versions.ts"

export interface UnsupportedFeatures {
  /** The settings that were chosen and that the release does not have, each with the message. */
  readonly refused: readonly { readonly path: DataPath; readonly says: string }[]
  /** Sets the budgets to 0 that nobody has chosen. */
  readonly without: readonly Override[]
}

/** What a configuration asks for although the release of its profile does not have it. */
export function findUnsupportedFeatures(
  { name, version }: Profile,
  { newerFeatures = [] }: System,
  config: unknown,
  isChosen: (path: DataPath) => boolean,
): UnsupportedFeatures {
  const wanted = newerFeatures
    .flatMap((one) => forEachName(one, config))
    .filter((one) => compareVersions(version, one.since) < 0 && isWanted(one, partAt(config, one.path)))
  // A feature that the release lacks is an error, unless it is only a default budget, which is set to 0 instead.
  const isRefused = ({ path, value }: NewerFeature) => value !== undefined || path[0] !== "budgets" || isChosen(path)
  return {
    refused: wanted.filter(isRefused).map(({ path, since, what, see }) => ({
      path,
      says: `${formatPath(path)}: expected a profile from ${since} on, found ${name}: ${what} came with that release (${see})`,
    })),
    without: wanted
      .filter((one) => !isRefused(one))
      .map(({ path }) => ({ text: `${formatPath(path)}=0`, path, value: 0 })),
  }
}

/** Whether a configuration turns a feature on. A feature without a `value` is a budget or an optional part. */
const isWanted = ({ value }: NewerFeature, given: unknown): boolean =>
  value === undefined ? Boolean(given) : [given].flat().includes(value)

/** A `*` in a path stands for every name that the configuration has there. */
function forEachName(feature: NewerFeature, config: unknown): readonly NewerFeature[] {
  const star = feature.path.indexOf("*")
  if (star < 0) return [feature]
  return Object.keys(partAt(config, feature.path.slice(0, star)) ?? {}).map((name) => ({
    ...feature,
    path: feature.path.with(star, name),
  }))
}
