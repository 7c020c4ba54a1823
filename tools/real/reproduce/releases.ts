// Chooses the Kafka release on which a trace is reproduced.

import { readBaselineValues } from "../../../src/formats/baseline/baseline.ts"
import { newestBaseline } from "../../../src/formats/baseline/names.ts"
import { ruleChoices } from "../../../src/formats/spec/choices.ts"
import { profileIn } from "../../../src/formats/spec/configuration.ts"
import { type Profile, readProfilesOf, resolveProfile } from "../../../src/formats/spec/profiles.ts"
import { parseReleaseName } from "../../../src/formats/spec/release-names.ts"
import type { Trace } from "../../../src/formats/trace/read.ts"
import { invariant } from "../../../src/support/errors.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { checkRelease, findRunnableRelease } from "../../real-servers/releases.ts"
import { type ConfigDifference, findConfigDifferences, modeOf } from "./release-model.ts"

/** The profile that has the rules of a release. */
export function profileOfRelease({ system }: Trace, release: string): Profile {
  const named = resolveProfile(packageRoot, release, system)
  invariant(typeof named !== "string", `${release} can run, and has no profile`)
  return named.profile
}

/**
 * The release that reproduces a trace: the one that the user wants, or that of the trace's profile, or else the nearest
 * one.
 */
export function chooseRelease(trace: Trace, wanted: string | undefined): string {
  const mode = modeOf(trace)
  if (wanted !== undefined) {
    const { product = "kafka", version: number = wanted } = parseReleaseName(wanted) ?? {}
    const version = product === "kafka" ? number : wanted
    const release = findRunnableRelease(/^\d+\.\d+$/.test(version) ? `${version}.0` : "", mode) ?? `kafka-${version}`
    checkRelease(release, mode)
    return release
  }
  const stated = resolveProfile(packageRoot, profileIn(trace.system, trace.config) ?? "", trace.system)
  const own = typeof stated === "string" ? undefined : findRunnableRelease(stated.profile.version, mode)
  if (own !== undefined) return own
  const runnable = readProfilesOf(packageRoot, trace.system).flatMap(({ name, version }) => {
    const release = findRunnableRelease(version, mode)
    return release === undefined ? [] : [{ release, isPatch: name.endsWith(version) }]
  })
  // A patch release with a profile of its own, such as `kafka-3.9.2`, runs only if it fits better than all others. So
  // these go to the front, because `findNearestRelease` prefers the later of two equal releases.
  runnable.sort((a, b) => Number(b.isPatch) - Number(a.isPatch))
  return findNearestRelease(
    trace,
    runnable.map(({ release }) => release),
  )
}

/**
 * The newest release that lacks the fewest rules of a trace. Rules that the trace has chosen count first. Rules that it
 * has only as defaults break ties: today's defaults, or those of the baseline, which is the frozen copy of the defaults
 * against which traces are saved.
 */
function findNearestRelease(trace: Trace, releases: readonly string[]): string {
  const defaults = new Map(ruleChoices(trace.system).map(({ id, values }) => [id, values[0]]))
  const former = readBaselineValues(newestBaseline, trace.system.name)
  const isChosen = ({ id, inTrace }: ConfigDifference): boolean =>
    inTrace !== defaults.get(id) && inTrace !== former[id]
  // The sort is stable, so after the reversal the last of several equal releases wins.
  const [best] = releases
    .toReversed()
    .map((release) => ({ release, lacked: findConfigDifferences(trace, release) }))
    .map(({ release, lacked }) => ({ release, all: lacked.length, chosen: lacked.filter(isChosen).length }))
    .toSorted((a, b) => a.chosen - b.chosen || a.all - b.all)
  invariant(best, "no release can run")
  return best.release
}
