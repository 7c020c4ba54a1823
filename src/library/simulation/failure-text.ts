// The message of a suite that has failed.

import type { KnownBug } from "../../formats/spec/known-bugs.ts"
import { collectFixes } from "../../formats/spec/known-bugs.ts"
import { withValue } from "../../formats/spec/profiled-config.ts"
import { scenarioSpec } from "../../search/clusters/build.ts"
import { dropChunks } from "../../support/drop-chunks.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatList } from "../../support/text.ts"
import { guaranteesOf } from "./guarantees.ts"
import { judgeRun } from "./judge-run.ts"
import { findViolation, type NewViolation, nameBug } from "./known-bugs.ts"
import { linkOf, type SimulationLink } from "./links.ts"
import { prepare, type SimulationSetup } from "./setup.ts"
import { begin, step } from "./simulate.ts"
import type { RunFailure } from "./suite-judge.ts"
import { describeRun, writeIncident } from "./timeline.ts"

/** The timeline of a run, why it fails, and where it is saved. Without a `failure`, the user's own check has failed. */
export function describeFailure(
  link: SimulationLink,
  failure: RunFailure | undefined,
  traceDir: string | undefined,
): readonly string[] {
  const save = (shown: SimulationLink, violated?: string): readonly string[] =>
    traceDir === undefined || shown.before === undefined ? [] : [trySave(shown, traceDir, violated, !failure)]
  if (failure === undefined) return [describeRun(link, undefined), ...save(link)]
  if ("loss" in failure) {
    const { name, says } = failure.loss
    return [`An allowed loss fails this strict suite: ${says} (${name})`, describeRun(link, undefined), ...save(link)]
  }
  const { property } = failure
  const fixes = listNeededFixes(link, failure)
  const shown = fixes.length === 0 ? link : withFixes(link, fixes)
  const ids = formatList(fixes.map(({ id }) => id))
  return [
    describeRun(shown, property),
    ...(fixes.length === 0
      ? nameCause(link, property)
      : [`A known bug would hide this violation, so the run above uses the fix for ${ids}.`]),
    ...save(shown, property),
  ]
}

/** A known bug fails a strict suite, and one of an older release fails any. */
function nameCause(link: SimulationLink, property: string): readonly string[] {
  const violation = judgeRun(link).violations.find((one) => one.property === property)
  const bug = violation && nameBug(link, guaranteesOf(link.prepared).context.plan.knownDefects, violation)
  return bug === undefined ? [] : [`This is the known bug ${bug.id}: ${bug.says} See quorate bugs ${bug.id}`]
}

function listNeededFixes(link: SimulationLink, { property, fixes }: NewViolation): readonly KnownBug[] {
  let needed = fixes
  for (const { kept } of dropChunks(() => needed))
    if (findViolation(link, scenarioSpec(kept.map(({ id }) => id)), property)) needed = kept
  return needed
}

/** The same events in a setup that has these fixes. */
function withFixes({ prepared, cluster }: SimulationLink, bugs: readonly KnownBug[]): SimulationLink {
  const { setup, extras } = prepared
  const config = collectFixes(bugs).reduce<unknown>(
    (all, { path, value }) => withValue(all, path as string[], value),
    setup.config ?? {},
  )
  const start = begin(prepare({ ...setup, config } as SimulationSetup, extras))
  return linkOf(cluster.events.reduce(step, start), "assertRuns")
}

/** An unwritable folder must not hide the failure. */
function trySave(link: SimulationLink, folder: string, violated: string | undefined, needsCheck: boolean): string {
  try {
    return `Saved: ${writeIncident(link, folder, { violated, needsCheck })}`
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error
    return error.message
  }
}
