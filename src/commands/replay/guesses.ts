// A file that omits the replication factor stands for two clusters: one with Kafka's default, and the usual one.

import { takeEnabledSteps } from "../../engine/walk.ts"
import { doubtGuess, stateGuess } from "../../formats/spec/resolve-cluster.ts"
import { decideOverGuesses, markOf } from "../../report/decide.ts"
import type { Finding, Report } from "../../report/report.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"
import type { LoadedTrace } from "./load.ts"

/** A file with one value of its guess. */
export interface Candidate<T extends LoadedTrace = LoadedTrace> {
  readonly document: SpecDocument
  readonly trace: T
  /** Absent if the file leaves nothing to guess. */
  readonly value?: unknown
}

export type Candidates<T extends LoadedTrace = LoadedTrace> = readonly [Candidate<T>, ...Candidate<T>[]]

/**
 * One candidate for each value of the guess with which all events or steps are possible, Kafka's default first. If
 * there is no such value, those with which most are possible.
 */
export function loadCandidates(document: SpecDocument, load: (document: SpecDocument) => LoadedTrace): Candidates {
  const trace = load(document)
  const { guess } = trace
  if (guess === undefined) return [{ document, trace }]
  const all = guess.values.map((value, at) => {
    const stated = at === 0 ? document : { ...document, data: stateGuess(document.data, guess, value) }
    const one = at === 0 ? trace : { ...load(stated), guess }
    return { document: stated, trace: one, value, missed: countMissed(one) }
  })
  const least = Math.min(...all.map(({ missed }) => missed))
  const possible = all.filter(({ missed }) => missed === least)
  const isSkipped = possible.length < all.length
  const note = (value: unknown): string =>
    `${nameOf(guess)} is omitted. This is the result with ${value}, because ${trace.incident ? "an event" : "a step"} is impossible with ${all.find(({ missed }) => missed > least)?.value}.`
  return possible.map(({ missed: _, ...one }) =>
    isSkipped ? { ...one, trace: { ...one.trace, notes: [note(one.value), ...one.trace.notes] } } : one,
  ) as unknown as Candidates
}

const nameOf = ({ key }: { readonly key: string }): string => key.slice(key.indexOf(".") + 1)

function countMissed({ incident, model, data }: LoadedTrace): number {
  if (incident === undefined) return data.steps.length - takeEnabledSteps(model, data.steps).length
  return incident.plan.events.length - incident.events.filter(({ impossible }) => impossible === null).length
}

/**
 * One report for all candidates. `reports` has the report of each, and `results` the same in a few words. If the
 * verdicts differ, the result is undecided. If all fail, it also has the violations that only a later candidate has, so
 * that the user learns at once what to accept.
 */
export function decideOverCandidates<R extends Report>(
  candidates: Candidates,
  reports: readonly [R, ...R[]],
  results: readonly string[],
): R {
  const { guess } = candidates[0].trace
  if (guess === undefined || reports.length === 1) return reports[0]
  const report = decideOverGuesses(reports, () => doubtGuess(guess, results))
  if (report !== reports[0]) return { ...report, outcome: report.verdict }
  const values = candidates.map(({ value }) => value)
  const others = reports
    .slice(1)
    .flatMap(({ violations }, at) =>
      violations
        .filter(({ accept }) => accept !== undefined && report.violations.every((one) => one.accept !== accept))
        .map((one) => ({ ...one, says: `with ${nameOf(guess)}=${values[at + 1]}, ${one.says}` })),
    )
  const same = markOf(report.verdict) === "?" ? [] : [`The verdict is the same with ${nameOf(guess)}=${values[1]}.`]
  return { ...report, violations: [...report.violations, ...others], notes: [...report.notes, ...same] }
}

/** A result in a few words, for the doubt about a guess. */
export const summarise = ({ violations: [first], verdict }: Report<Finding & { readonly harm?: string }>): string =>
  first?.harm ?? first?.says ?? (verdict === "passed" ? "it passes" : `it is ${verdict}`)
