// The result of a replayed incident, in words.
//
// An incident `checksAll` properties unless its file names one. It `isCutShort` if it has ended early, such as at an
// impossible event or in a cluster that never settles. Its `ending` has the lost records, and the `troubles`: what does
// not work at the end, such as an offline partition.

import { replacedRules } from "../../formats/spec/extension.ts"
import { propertiesByName } from "../../formats/spec/system.ts"
import { type Judgement, judgeTrace } from "../../formats/trace/judge.ts"
import type { Trace } from "../../formats/trace/read.ts"
import type { Incident, IncidentTrace } from "../../incidents/load.ts"
import { describeEnding, describeExemption, nameLosses, nameOutage } from "../../incidents/result/ending-text.ts"
import type { RunEvent } from "../../incidents/run/run-incident.ts"
import { visibleProperties } from "../../incidents/timings/worse.ts"
import { listIncidentValues } from "../../incidents/written-values.ts"
import { type Doubt, decideVerdict, describeDoubt, findIdleSettings } from "../../search/doubts.ts"
import { doubtWrittenValues } from "../../search/written-values.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { formatCount } from "../../support/text.ts"
import { exitCodes } from "../exit.ts"
import { describeEarlyEnd, isKafka, nameEvent } from "../print/incident-timeline.ts"
import { withClusterDoubts } from "./cluster-doubts.ts"
import { explainNoViolation } from "./harmless.ts"
import { describeOutcome, notFixed, type ReplayOutcome, undecidedIfUnexercised } from "./outcome.ts"
import { findUnexercisedInTrace } from "./unexercised.ts"

/**
 * The incident's run has checked every property already. So its steps are replayed only to confirm a violation, or if
 * the file names one property.
 */
export const judgeIncident = (trace: IncidentTrace): Judgement =>
  trace.incident.checksAll && trace.incident.violations.length === 0
    ? { kind: "fixed", leftOut: [] }
    : judgeTrace(trace)

/** So many events get a remark. The timeline marks the others too. */
const remarksMax = 20

/** `recorded` reads the same file without `--set`. */
export function describeIncident(trace: IncidentTrace, judgement: Judgement, recorded: () => Trace): ReplayOutcome {
  const { incident, property } = trace
  const outcome = withClusterDoubts(trace, decideOutcome(trace, judgement, recorded))
  const remarks = incident.events.flatMap((event) =>
    listRemarks(event, incident, outcome).map((note) => `In ${nameEvent(event)}, ${note}.`),
  )
  const more = remarks.length - remarksMax
  const allowed = judgement.kind === "violated" ? [] : incident.notices.filter(({ name }) => name !== property.name)
  const isExplained = incident.checksAll && outcome.exitCode === 0
  const allowances = [
    ...allowed.map(({ name, says }) => `Allowed: ${says} (${name}).`),
    ...incident.exemptions.map(describeExemption),
    ...(isExplained ? describeExempt(trace) : []),
  ]
  const sentences = [
    ...outcome.sentences,
    ...(allowances.length === 0 ? [] : [allowances.join(" ")]),
    ...remarks.slice(0, remarksMax),
    ...(more > 0 ? [`--json has ${formatCount(more, "more remark")}.`] : []),
    ...(isExplained ? ["Other timings of these events may end worse: quorate check tries them."] : []),
  ]
  return { ...outcome, sentences, ending: describeEnding(incident, isKafka(trace)) }
}

/** The safety properties that say nothing about this run, apart from those whose exemption has its own sentence. */
function describeExempt({ incident, system, config }: IncidentTrace): readonly string[] {
  const { exempt, exemptFromLoss, exemptions } = incident
  const named = [...exemptFromLoss, ...exemptions.map(({ property }) => property)]
  const others = propertiesByName(system, config).flatMap(({ name, kind }) =>
    kind !== "afterHealing" && exempt.includes(name) && !named.includes(name) ? name : [],
  )
  const [ofLoss] = exemptFromLoss
  return [
    ...(ofLoss === undefined ? [] : [`This loss does not count as a violation of ${ofLoss}.`]),
    ...(others.length === 0 ? [] : [`Not checked after these faults: ${joinTruncated([...new Set(others)], 3)}.`]),
  ]
}

/** The violation of an internal property means little to an operator, so the headline begins with what clients saw. */
function leadWithHarm({ incident, property }: IncidentTrace, outcome: ReplayOutcome): ReplayOutcome {
  if (!incident.checksAll || outcome.verdict !== "violated" || visibleProperties.includes(property.name)) return outcome
  const visible = incident.violations.find((one) => visibleProperties.includes(one.property))
  const harm =
    nameLosses(incident.ending) ??
    (visible && `${visible.property} is violated at step ${visible.length}`) ??
    nameOutage(incident.ending.troubles)
  const [first, ...rest] = outcome.sentences
  return harm === undefined ? outcome : { ...outcome, sentences: [`${harm}, and ${first}`, ...rest] }
}

function listRemarks(event: RunEvent, { events, isCutShort }: Incident, { verdict }: ReplayOutcome): readonly string[] {
  const { notes, impossible } = event
  if (impossible === null || (verdict === "undecided" && event === events.at(-1))) return notes
  return [
    ...notes,
    isCutShort
      ? `it is not possible, because ${impossible}. No later event was run`
      : `it is skipped, because ${impossible}`,
  ]
}

function decideOutcome(trace: IncidentTrace, judgement: Judgement, recorded: () => Trace): ReplayOutcome {
  const { incident, property } = trace
  const { events, checked, isCutShort, ending, notices } = incident
  if ("step" in judgement) return leadWithHarm(trace, describeOutcome(trace, judgement, recorded))
  if (isCutShort)
    return { verdict: "undecided", exitCode: exitCodes.undecided, sentences: [describeEarlyEnd(incident)] }
  if (judgement.kind !== "fixed") return describeOutcome(trace, judgement, recorded)
  const happened = events.filter(({ impossible }) => impossible === null).length
  const ran = `${formatCount(happened, "event")} happened`
  if (!incident.checksAll) {
    const verdict = explainNoViolation(trace, happened < events.length, recorded)
    const more =
      verdict === "not-reproduced"
        ? ["No other property was checked. To check all, remove `property` from the file."]
        : notFixed[verdict]
    const sentences = [`${ran}, and ${property.name} is not violated`, ...more]
    return undecidedIfUnexercised(trace, { verdict, exitCode: 0, sentences })
  }
  const outage = nameOutage(ending.troubles)
  const holds = `none of ${checked.length} properties is violated${outage === undefined ? "" : `, although ${outage} at the end`}`
  const losses = nameLosses(ending)
  if (losses !== undefined) return { verdict: "allowed-loss", exitCode: 0, sentences: [`${losses}, but ${holds}`] }
  const hasHarm = notices.length > 0 || incident.exemptions.some(({ isHarmless }) => !isHarmless)
  const verdict = happened < events.length ? "avoided" : hasHarm ? "allowed-loss" : "passed"
  const doubts = verdict === "passed" ? findDoubts(trace) : []
  const decided = decideVerdict(verdict, doubts)
  const sentences = [`${ran}, and ${holds}`, ...doubts.map((doubt) => `But ${describeDoubt(doubt)}.`)]
  return { verdict: decided, exitCode: decided === "undecided" ? exitCodes.undecided : 0, sentences }
}

/** A pass says nothing about a changed rule or a written value that the events have not used, or a user's property that they have not exercised. */
function findDoubts(trace: IncidentTrace): readonly Doubt[] {
  const { system, config, incident } = trace
  const checked = system.extension?.properties.filter(({ name }) => incident.checked.includes(name)) ?? []
  return [
    ...replacedRules(system).flatMap((name): Doubt | [] =>
      system.extension?.usage[name]?.differences ? [] : { kind: "idleRule", name },
    ),
    ...findIdleSettings(system, config),
    ...doubtWrittenValues(system, incident.plan.ample.config, listIncidentValues(incident.plan)),
    ...findUnexercisedInTrace(trace, checked),
  ]
}

/**
 * Chooses what `--real` reproduces. For an incident that violates nothing, that is its first notice, such as an allowed
 * loss. `obstacle` says why there is nothing to reproduce.
 */
export function chooseRealSubject(trace: Trace & { readonly incident?: Incident }): {
  readonly trace: Trace
  readonly obstacle?: string
} {
  const { incident, data } = trace
  if (incident === undefined || "step" in judgeIncident({ ...trace, incident })) return { trace }
  if (incident.isCutShort) return { trace, obstacle: `In the model, ${describeEarlyEnd(incident)}.` }
  if (!incident.checksAll) return { trace }
  const [notice] = incident.notices
  const property = propertiesByName(trace.system, trace.config).find(({ name }) => name === notice?.name)
  if (property !== undefined) return { trace: { ...trace, property, data: { ...data, property: property.name } } }
  const losses = nameLosses(incident.ending)
  const obstacle =
    losses === undefined
      ? "In the model, these events violate no property and lose no record, so there is nothing to reproduce."
      : `In the model ${losses}, but real servers are compared only for a violation, or for a loss that replay names under "Allowed".`
  return { trace, obstacle }
}
