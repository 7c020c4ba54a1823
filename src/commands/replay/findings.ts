// What a replay has found: the violation of its property, and each harm to a record, with their causes.

import { join } from "node:path"
import type { Step, Violation } from "../../engine/index.ts"
import { readBugEntry } from "../../formats/spec/bugs.ts"
import { findPresentBugs } from "../../formats/spec/known-bugs.ts"
import type { Judgement } from "../../formats/trace/judge.ts"
import { findTracedBugId } from "../../formats/trace/traced-bug.ts"
import type { Advice } from "../../incidents/advice/advice.ts"
import type { RunFinding } from "../../incidents/judge/findings/evidence.ts"
import { newBugBlamer, toBugCause } from "../../incidents/judge/findings/known-bugs.ts"
import type { IncidentTrace } from "../../incidents/report/incident-trace.ts"
import type { Cause } from "../../report/report.ts"
import { packageRoot } from "../../support/package-root.ts"
import type { Aftermath } from "./aftermath.ts"
import type { LoadedTrace } from "./load.ts"

/** The violation that a judgement stands for. `steps` are those that ran. */
export function toViolation(property: string, judgement: Judgement, steps: readonly Step[]): Violation | undefined {
  if (judgement.kind !== "violated") return undefined
  const { kind: _, leftOut: __, step, ...rest } = judgement
  return { ...rest, property, steps: steps.slice(0, step), length: step, shortest: null }
}

/** The findings of a trace. Only the models with events have records to lose, and faults that they do not survive. */
export function listTraceFindings(
  trace: LoadedTrace,
  { run, allowed: notices }: Aftermath,
  violations: readonly Violation[],
): readonly RunFinding[] {
  const named = violations.map(({ property }) => property)
  const findings =
    run && trace.incidents
      ? trace.incidents.listFindings({ ...run, violations, notices, named })
      : violations.map((violation): RunFinding => {
          const { property, length: step } = violation
          const cause = { kind: "within-guarantee" } as const
          return { property, says: `${property} is violated`, cause, step, violation, records: [] }
        })
  const traced = findTracedCause(trace)
  const blame = newBugBlamer(trace)
  return findings.map((one) =>
    traced && one.cause.kind === "within-guarantee" && one.property === trace.property.name
      ? { ...one, cause: traced }
      : blame(one),
  )
}

/** The findings of an incident's settled run. A run that is too long to show is not examined for known bugs. */
export function explainIncident(
  trace: IncidentTrace & LoadedTrace,
  violations: readonly Violation[],
  named: readonly string[],
): { readonly findings: readonly RunFinding[]; readonly advice: Advice | undefined } {
  const { incident, incidents } = trace
  const found = incidents?.listIncidentFindings(incident.plan, { ...incident, violations }, named) ?? []
  // `states` is absent in a run that is too long to show.
  const blame = incident.states && incidents?.newIncidentBlamer(incident.plan)
  // The empty map is the timing in which the cluster settles after each event.
  const findings = found.map((one) => blame?.(one, new Map()) ?? one)
  const advice = incidents?.adviseOnIncident(
    trace,
    findings.some(({ cause }) => cause.kind === "known-bug"),
  )
  return { findings, advice }
}

/** The trace of a bug names it. That is the cause of its violation, as long as the configuration has the bug. */
function findTracedCause(trace: LoadedTrace): Cause | undefined {
  const id = findTracedBugId(trace.data.says)
  const entry = id === undefined ? "" : readBugEntry(id, join(packageRoot, "spec/bugs"))
  // A string is the error for an unknown id, and a bug that is `outOfScope` is in no model.
  const [bug] = typeof entry === "string" || "outOfScope" in entry ? [] : findPresentBugs(trace, [entry])
  return bug && toBugCause(bug)
}
