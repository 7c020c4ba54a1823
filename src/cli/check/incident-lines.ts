// The report of a check of an incident. It says first whether another timing ends worse, and keeps internal properties apart from that.
//
// A timing is a map from the index of an event to how that event departs from the settled run, so the empty map is the
// settled run itself. `incident.worst` is a timing that loses more data than the settled run, or else one that ends in
// an outage. `incident.findings` has the violated properties, each with a timing, and `incident.shown` is the finding
// that fails the check. A finding `isVisible` if a client or an administrator sees it, or if the user has named its
// property. Otherwise the property is "internal".

import type { CheckResult, TimingsReport } from "../../commands/check/outcome.ts"
import { listCheckedProperties } from "../../commands/check/results.ts"
import { isNotice, type Violation } from "../../engine/index.ts"
import type { Advice } from "../../incidents/advice/advice.ts"
import { describeEnding, describeExemption, nameLosses, nameOutage } from "../../incidents/result/ending-text.ts"
import type { RunEvent } from "../../incidents/run/run-incident.ts"
import type { Finding, Witness } from "../../incidents/timings/search.ts"
import { formatBuild } from "../../support/build-id.ts"
import { formatCount, formatList, formatNumber, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import { drawIncidentTrace, formatIncidentTimeline, isKafka, nameEvent } from "../print/incident-timeline.ts"
import { knownBugToJson } from "../print/known-bug-text.ts"
import type { DrawnTrace } from "../print/picture-options.ts"
import { describeKnownBug, readCatalogueBugs } from "../replay/known-bugs.ts"
import { formatDetails } from "./details.ts"
import { formatExplanationLines } from "./lines.ts"
import { explainVerdict } from "./meaning.ts"
import { formatFileCommand, formatRerunCommand } from "./rerun-command.ts"
import type { CheckRequest } from "./run-options.ts"
import type { SavedTraces } from "./save-traces.ts"
import { formatNoteLines, warnOfBounds } from "./summary.ts"

export type IncidentCheck = CheckResult & Required<Pick<CheckResult, "incident" | "timings">>

export const isIncidentCheck = (checked: CheckResult): checked is IncidentCheck => checked.incident !== undefined

/** A timing that the report shows, with the violation that it marks. */
type ShownTiming = Witness & { readonly violation: Violation | undefined }

/** The timing that ends worst, and that of the violation if it is another one. */
function listShown({ incident: { worst, shown }, isGoalSearch }: IncidentCheck): readonly ShownTiming[] {
  const ofWorst = worst === undefined || isGoalSearch ? [] : [worst]
  return [...ofWorst, ...(shown === undefined || ofWorst.some(({ trace }) => trace === shown.trace) ? [] : [shown])]
}

/** The mark with the verdict, and the result. A tick needs no loss, no worse timing, and no harm that is allowed or exempt. */
function formatHeadline(checked: IncidentCheck): { readonly verdict: string; readonly says: string } {
  const { verdict, incident, timings, isGoalSearch, scenario } = checked
  if (isGoalSearch) return { verdict: `${verdict === "reached" ? "✓" : "✗"} ${verdict}`, says: scenario.file }
  const { worst, harms, shown, settled } = incident
  if (worst !== undefined) {
    const how = [...(harms.loss > 0 ? ["loses more data"] : []), ...(harms.outage > 0 ? ["ends in an outage"] : [])]
    return {
      verdict: verdict === "passed" ? "! worse" : `✗ ${verdict}`,
      says: `another timing of ${scenario.file} ${how.join(", or ")}`,
    }
  }
  const losses = nameLosses(settled.incident.ending)
  const outage = nameOutage(settled.incident.ending.troubles)
  const others = formatCount(Math.max(0, timings.tried - 1), "other timing")
  const answer = `of ${others} of ${scenario.file}, none loses more data or ends in ${outage ? "a worse" : "an"} outage`
  if (shown === undefined) {
    const usual = formatList([losses ?? [], outage ?? []].flat())
    const allowed = losses === undefined ? nameAllowedHarm(incident) : undefined
    const word = verdict !== "passed" ? `✗ ${verdict}` : (losses ?? allowed) ? "- allowed-loss" : "✓ passed"
    const buts = [...(usual === "" ? [] : [`in the settled run ${usual}`]), ...(allowed === undefined ? [] : [allowed])]
    return { verdict: word, says: buts.length === 0 ? answer : `${answer}, but ${buts.join(", and ")}` }
  }
  const what = shown.isVisible ? shown.violation.property : "an internal property"
  return {
    verdict: "✗ violated",
    says: `${answer}, but ${shown.timing.size === 0 ? "the settled run" : "one"} violates ${what}`,
  }
}

/**
 * Names a harm that violates no property and loses no record, but still rules out a tick, as it does in `replay`: an
 * exemption that any timing has needed, or a notice of the settled run.
 */
function nameAllowedHarm({ settled, exemptions }: IncidentCheck["incident"]): string | undefined {
  const exemption = exemptions.find(({ isHarmless }) => !isHarmless)
  if (exemption !== undefined) return `a timing violates ${exemption.property}, which is an expected failure here`
  const [notice] = settled.incident.notices
  return notice && `the settled run has the allowed outcome ${notice.name}`
}

const readCauses = ({ incident: { settled } }: IncidentCheck, { causes }: Advice) =>
  readCatalogueBugs(causes, settled.incident.plan.options.root)

const describeAdvice = (checked: IncidentCheck, advice: Advice | undefined): readonly string[] =>
  advice === undefined ? [] : [...readCauses(checked, advice).flatMap(describeKnownBug), ...advice.sentences]

/**
 * Advice names the known bugs behind a loss or a stall, and what would have prevented it. Only the settled run and the
 * worst timing have advice.
 */
function findAdvice({ incident: { worst }, advice }: IncidentCheck, { trace, timing }: Witness): Advice | undefined {
  if (trace === worst?.trace) return advice?.worst
  return timing.size === 0 ? advice?.settled : undefined
}

export function formatIncidentReport(
  checked: IncidentCheck,
  saved: SavedTraces,
  request: CheckRequest,
  io: Io,
): readonly string[] {
  const { incident, timings, isGoalSearch } = checked
  const { settled } = incident
  const { good, bad, strong } = createStyles(io)
  const { verdict, says } = formatHeadline(checked)
  const indent = (sentences: readonly string[]): readonly string[] =>
    sentences.flatMap((text) => wrapText(text, io.width, "  ", "    "))
  const [mark = "", word = ""] = verdict.split(" ")
  const shown = listShown(checked)
  const showsSettled = shown.length === 1 && shown[0]?.timing.size === 0
  const hasSettledAdvice = shown.some(({ timing }) => timing.size === 0)
  const files = [...saved.traceFiles, ...saved.knownBugFiles].map(
    (file) => `Saved: ${formatFileCommand(checked, io.program, "replay", file)}`,
  )
  return [
    ...wrapText(
      `${(mark === "✓" ? good : mark === "-" ? strong : bad)(mark)} ${strong(word)}: ${says}`,
      io.width,
      "",
      "  ",
    ),
    ...indent(isGoalSearch ? [] : describeHarms(checked)),
    ...formatNoteLines(checked, io),
    ...shown.flatMap((one) => ["", ...formatTiming(one, checked, request, io)]),
    ...(shown.length > 0 ? [""] : []),
    ...indent([
      ...describeApart(checked).map((text) => `! ${text}`),
      ...(isGoalSearch ? [] : describeNotices(checked).map((text) => `! ${text}`)),
      ...incident.exemptions.map((exemption) => `! ${describeExemption(exemption)}`),
      ...[...warnOfEvents(timings), ...warnOfBounds(checked)].map((text) => `! ${text}`),
      ...(hasSettledAdvice ? [] : describeSettledAdvice(checked)),
      ...describeScope(checked),
      `Checked with ${formatBuild()}.`,
      ...files,
    ]),
    ...(request.verbose ? formatDetails(checked, io) : []),
    ...wrapText(`Run again: ${formatRerunCommand(checked, request, io.program)}`, Number.POSITIVE_INFINITY, "  "),
    ...indent(showsSettled ? [] : describeEnding(settled.incident, isKafka(settled), "At the end of the settled run")),
  ]
}

/** A worse timing has advice of its own, so this says which run it is about. */
function describeSettledAdvice(checked: IncidentCheck): readonly string[] {
  const { settled } = checked.advice ?? {}
  const [first, ...rest] = describeAdvice(checked, settled)
  if (first === undefined) return []
  return [`For the settled run: ${first}`, ...rest]
}

function describeHarms({ incident: { harms, worst, shown }, timings, verdict }: IncidentCheck): readonly string[] {
  if (worst === undefined) return []
  const counts = [
    ...(harms.loss > 0 ? [`${formatNumber(harms.loss)} lost more data than the settled run`] : []),
    ...(harms.outage > 0
      ? [`${formatNumber(harms.outage)} ended in an outage that the settled run does not have`]
      : []),
  ]
  const isAllowed = verdict === "passed" || (shown !== undefined && !shown.isVisible)
  return [
    `Of ${formatCount(timings.tried, "timing")}, ${formatList(counts)}.${isAllowed ? " That violates no guarantee that clients have." : ""}`,
  ]
}

function formatTiming(shown: ShownTiming, checked: IncidentCheck, request: CheckRequest, io: Io): readonly string[] {
  const { trace, violation } = shown
  const finding = violation === checked.incident.shown?.violation ? checked.incident.shown : undefined
  const isBroken = violation !== undefined && !checked.isGoalSearch
  const says = checked.properties.find(({ name }) => name === violation?.property)?.says
  const indent = (sentences: readonly string[]): readonly string[] =>
    sentences.flatMap((text) => wrapText(text, io.width, "  ", "    "))
  const remarks = trace.incident.events.flatMap((event) =>
    [...event.notes, ...(event.impossible === null ? [] : [`it is left out, because ${event.impossible}`])].map(
      (note) => `In ${nameEvent(event)}, ${note}.`,
    ),
  )
  return [
    ...wrapText(describeTiming(shown), io.width).map(createStyles(io).strong),
    ...indent(finding?.fixes.length ? [`With known bugs fixed in the model: ${finding.fixes.join(" ")}`] : []),
    ...formatIncidentTimeline(trace, isBroken ? violation : undefined, request.shown, io),
    ...indent(
      violation
        ? [`${isBroken ? "Violated" : "Reached"}: ${violation.property}, at step ${violation.length}. ${says}.`]
        : [],
    ),
    ...formatExplanationLines(finding?.causes ?? [], io),
    ...indent([
      ...remarks,
      ...describeAdvice(checked, findAdvice(checked, shown)),
      ...describeEnding(trace.incident, isKafka(trace)),
    ]),
  ]
}

/**
 * Says how a timing differs from the settled run. `within` limits the steps during an event, and `delay` holds back
 * messages after it.
 */
function describeTiming({ trace, timing }: Witness): string {
  if (timing.size === 0) return "The settled run"
  const { events } = trace.incident
  const differences = [...timing].flatMap(([index, { within, delay }]) => {
    const [event, next] = [events[index], events[index + 1]] as [RunEvent | undefined, RunEvent | undefined]
    if (event === undefined) return []
    const parts = [
      ...(within === undefined ? [] : [`the cluster does not settle during ${nameEvent(event)}`]),
      ...(delay === undefined ? [] : [`some messages are delayed after ${nameEvent(event)}`]),
      ...(next?.isEarly && delay === undefined ? [`${nameEvent(next)} comes before the cluster has settled`] : []),
    ]
    return parts.length > 0 ? parts : `messages and timeouts come in another order after ${nameEvent(event)}`
  })
  return `In this timing, ${formatList(differences)}`
}

/** The violations that the report does not show. */
function describeApart({ incident: { findings, shown } }: IncidentCheck): readonly string[] {
  const describe = ({ violation: { property }, causes: [cause], isVisible }: Finding): string => {
    const what = isVisible ? property : `the internal property ${property}`
    if (cause === undefined) return `A timing also violates ${what}. To see it, add --property ${property}.`
    return `The known bug ${cause.bug.id} also violates ${what}. To see it, add --property ${property}.`
  }
  return [
    ...new Set(findings.filter(({ violation }) => violation.property !== shown?.violation.property).map(describe)),
  ]
}

const describeNotices = ({ properties, report }: IncidentCheck): readonly string[] =>
  properties.filter(isNotice).flatMap(({ name, says }) => {
    const runs = report.properties.find((one) => one.name === name)?.runs
    return runs ? `${says} (in ${formatCount(runs, "timing")}). To see how, add --goal ${name}` : []
  })

function warnOfEvents({ tried, events }: TimingsReport): readonly string[] {
  return events.flatMap(({ event, number, impossible, withoutEffect }) => {
    const name = `Event ${number} (${event})`
    if (impossible === tried && tried > 0) return `${name} was never possible, and was left out.`
    if (withoutEffect === tried && tried > 0) return `${name} failed or changed nothing in every timing.`
    return impossible === 0
      ? []
      : `${name} was impossible in ${formatCount(impossible, "timing")}, and was left out there.`
  })
}

function describeScope(checked: IncidentCheck): readonly string[] {
  const { timings, isGoalSearch, verdict, seconds, scenario, incident } = checked
  const violated = incident.findings.map(({ violation }) => violation.property)
  const unheld = [
    ...violated,
    ...incident.settled.incident.exemptFromLoss,
    ...incident.exemptions.map(({ property }) => property),
  ]
  const held = listCheckedProperties(checked).filter(({ name, runs = 0 }) => runs > 0 && !unheld.includes(name))
  const what = isGoalSearch
    ? "Looked for the goal"
    : `Checked ${formatCount(held.length, violated.length > 0 ? "other property" : "property", violated.length > 0 ? "other properties" : "properties")}`
  const complete =
    timings.complete === 0
      ? "In each timing, at least one event was impossible."
      : `Every event was possible in ${formatNumber(timings.complete)} of them.`
  const caveat = `Random timings are not a proof, and no other fault or order of events was tried. ${scenario.system.assumes ?? ""}`
  const meaning = {
    passed: caveat,
    violated: "",
    reached: "",
    unreached: "No timing reached the goal. Try more --runs.",
  }
  return [
    `${what} in ${formatCount(timings.tried, "timing")} of ${formatCount(timings.events.length, "event")}; ${seconds.toFixed(1)} s. ${complete}`,
    "Each timing runs the same events with other delays. The settled run is the timing that replay shows.",
    verdict in meaning && (isGoalSearch || verdict !== "unreached")
      ? meaning[verdict as keyof typeof meaning]
      : explainVerdict(checked),
  ].filter((text) => text !== "")
}

/** The pictures of the timings that the report shows. Where it shows none, that of the settled run. */
export function drawIncidentCheck(checked: IncidentCheck): readonly DrawnTrace[] {
  const shown = listShown(checked)
  const headline = formatHeadline(checked)
  const timings =
    shown.length > 0 ? shown : [{ trace: checked.incident.settled, timing: new Map(), violation: undefined }]
  return timings.map((one) => {
    const advice = describeAdvice(checked, findAdvice(checked, one))
    const notes = [`${describeTiming(one)}.`, ...advice, ...describeEnding(one.trace.incident, isKafka(one.trace))]
    return drawIncidentTrace(one.trace, checked.isGoalSearch ? undefined : one.violation, { ...headline, notes })
  })
}

/** What `--json` adds for an incident. */
export function incidentCheckToJson(checked: IncidentCheck) {
  const { harms, worst, findings, settled, exemptions } = checked.incident
  const adviceToJson = (advice: Advice | undefined) =>
    advice && {
      knownBugs: readCauses(checked, advice).map(knownBugToJson),
      preventedBy: advice.preventedBy,
    }
  return {
    losesMore: harms.loss,
    outages: harms.outage,
    ending: settled.incident.ending,
    ...adviceToJson(checked.advice?.settled),
    unmodelledBugs: checked.advice?.settled.unmodelledBugs.map(knownBugToJson),
    exemptions: exemptions.map(({ property, says }) => ({ property, says })),
    worst: worst
      ? {
          harm: worst.harm,
          timing: describeTiming(worst),
          ending: worst.trace.incident.ending,
          ...adviceToJson(checked.advice?.worst),
        }
      : null,
    violated: findings.map(({ violation, isVisible, causes }) => ({
      property: violation.property,
      isInternal: !isVisible,
      knownBugs: causes.map(({ bug }) => bug.id),
    })),
  }
}
