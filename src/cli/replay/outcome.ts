// Turns the judgement of a replayed trace into its verdict, exit code, sentences and JSON. The `aftermath` is what the
// steps have cost, whichever property the trace is about: lost records and notices.
import { type Aftermath, explainRefusedEvent, isUnsettled } from "../../commands/replay/aftermath.ts"
import type { LoadedTrace } from "../../commands/replay/load.ts"
import type { Refusal, Verdict } from "../../engine/index.ts"
import { replacedRules } from "../../formats/spec/extension.ts"
import type { CatalogueBug } from "../../formats/spec/release-bugs.ts"
import type { Judgement } from "../../formats/trace/judge.ts"
import type { Trace } from "../../formats/trace/read.ts"
import { formatTraceStep } from "../../formats/trace/steps.ts"
import type { Advice } from "../../incidents/advice/advice.ts"
import { describeLosses } from "../../incidents/result/ending-text.ts"
import type { EventResult } from "../../incidents/run/run-incident.ts"
import { describeDoubt } from "../../search/doubts.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { unreachable } from "../../support/errors.ts"
import { formatCount, formatData, truncateLine } from "../../support/text.ts"
import { exitCodes } from "../exit.ts"
import { describeProfile } from "../print/evidence.ts"
import { knownBugToJson } from "../print/known-bug-text.ts"
import { explainNoViolation, type NoViolationVerdict } from "./harmless.ts"
import { doubtNamedProperty } from "./unexercised.ts"

/** What a replay comes to: a word, the exit code, and what to say. */
export interface ReplayOutcome {
  readonly verdict:
    | Extract<Verdict, "violated" | "undecided" | "unreached">
    | NoViolationVerdict
    | "reached"
    | "passed"
    | "allowed-loss"
  readonly exitCode: number
  readonly sentences: readonly string[]
  /** For an incident: the state of the cluster, which comes last. */
  readonly ending?: readonly string[]
}

/** A trace that was replayed, with its result. */
export interface ReplayedTrace {
  readonly trace: LoadedTrace
  readonly aftermath: Aftermath
  readonly judgement: Judgement
  readonly outcome: ReplayOutcome
  readonly knownBugs: readonly CatalogueBug[]
  /** Only an incident has it. */
  readonly advice?: Advice | undefined
}

/** A tick needs evidence. Steps that merely avoid the violation are neither evidence nor a failure, so they get a dash. */
export function markOf({ verdict, exitCode }: ReplayOutcome): "✓" | "✗" | "-" {
  if (exitCode !== 0) return "✗"
  return ["fixed", "reached", "passed"].includes(verdict) ? "✓" : "-"
}

/** The warning that follows each verdict without a violation. */
export const notFixed = {
  fixed: [],
  avoided: [
    "This is not evidence of a fix: the new configuration only rules out these steps. quorate check says whether other steps violate the property.",
  ],
  "not-reproduced": [
    "This is not evidence of a fix: without --set, these steps do not violate the property. Either they never did, or the model or the property has changed.",
  ],
} as const satisfies Record<NoViolationVerdict, readonly string[]>

const moduleChanged =
  "If you have changed your module, it now handles these steps. quorate check says whether other steps violate the property."

const settleHint =
  "The cluster has not settled after the last step that ran: messages or timeouts are still pending. If the file lists only faults and requests, add --settle."

/** The result of a trace, and what it has lost. */
export function describeReplay(
  { trace, judgement, aftermath }: Pick<ReplayedTrace, "trace" | "judgement" | "aftermath">,
  recorded: () => Trace,
): ReplayOutcome {
  const outcome = undecidedIfUnexercised(trace, describeOutcome(trace, judgement, recorded))
  const allowed =
    judgement.kind === "violated" ? [] : aftermath.allowed.filter(({ name }) => name !== trace.property.name)
  // A trace that no search has `found` was written by hand, and may lack the protocol steps between its events.
  const mayNeedSettling =
    trace.data.found === undefined && ["not-reproduced", "undecided", "unreached"].includes(outcome.verdict)
  const sentences = [
    ...outcome.sentences,
    ...describeLosses(
      aftermath.lost,
      aftermath.lost.some(({ partition }) => partition !== null),
    ),
    ...allowed.map(({ name, says }) => `Allowed: ${says} (${name}).`),
    ...(mayNeedSettling && isUnsettled(trace, aftermath.last) ? [settleHint] : []),
  ]
  return { ...outcome, sentences }
}

/** Steps that never violated their property must at least have exercised it. */
export function undecidedIfUnexercised(trace: LoadedTrace, outcome: ReplayOutcome): ReplayOutcome {
  const doubts = outcome.verdict === "not-reproduced" ? doubtNamedProperty(trace) : []
  if (doubts.length === 0) return outcome
  const sentences = [...outcome.sentences.slice(0, 1), ...doubts.map((doubt) => `But ${describeDoubt(doubt)}.`)]
  return { verdict: "undecided", exitCode: exitCodes.undecided, sentences }
}

/** Puts a judgement into words. `recorded` reads the same trace without `--set`. */
export function describeOutcome(trace: Trace, judgement: Judgement, recorded: () => Trace): ReplayOutcome {
  const { property, data } = trace
  switch (judgement.kind) {
    case "violated": {
      const { step, healing, loop = [], leftOut } = judgement
      const after =
        healing === undefined
          ? ""
          : `, and ${formatCount(healing.length, "step")} after faults have stopped ${healing.length === 1 ? "does" : "do"} not repair it`
      const round = loop.length === 0 ? "" : `; ${formatCount(loop.length, "step")} repeat forever`
      const ending = loop.length === 0 ? "stops" : `repeats ${formatCount(loop.length, "step")} forever`
      const at =
        property.kind === "leadsTo"
          ? `by a fair run that takes ${formatCount(step, "step")} and then ${ending}`
          : `at step ${step} of ${data.steps.length - leftOut.length}${after}${round}`
      const sentences = [`${property.name} is violated ${at}`, ...describeSkippedSteps(leftOut, trace)]
      return { verdict: "violated", exitCode: exitCodes.violated, sentences }
    }
    case "fixed": {
      const [first, ...rest] = describeSkippedSteps(judgement.leftOut, trace)
      const how =
        first ?? `${formatCount(data.steps.length, "step")} ran as recorded, and ${property.name} is not violated`
      const verdict = explainNoViolation(trace, judgement.leftOut.length > 0, recorded)
      const sentences = [
        how,
        ...rest,
        ...(first === undefined ? [] : [`The other steps do not violate ${property.name}.`]),
        ...(verdict === "not-reproduced" && data.module !== undefined ? [moduleChanged] : notFixed[verdict]),
      ]
      return { verdict, exitCode: 0, sentences }
    }
    case "refused":
      return {
        verdict: "undecided",
        exitCode: exitCodes.undecided,
        sentences: describeRefusal(judgement.refusal, trace),
      }
    case "reached":
      return { verdict: "reached", exitCode: 0, sentences: [`${property.name} is reached at step ${judgement.step}`] }
    case "unreached":
      return { verdict: "unreached", exitCode: exitCodes.unreached, sentences: [`${property.name} is not reached`] }
    default:
      return unreachable(judgement)
  }
}

function describeSkippedSteps(leftOut: readonly Refusal[], { overrides, system }: Trace): readonly string[] {
  const [first, ...more] = leftOut
  if (first === undefined) return []
  const under = [
    ...overrides.map(({ text }) => text),
    ...replacedRules(system).map((name) => `your rule ${name}`),
  ].join(", ")
  const later =
    more.length === 0
      ? ""
      : `, and neither ${more.length === 1 ? "is" : "are"} ${formatCount(more.length, "later step")}`
  return [
    `step ${first.index + 1}, ${formatTraceStep(first.step)}, is no longer possible with ${under}${later}`,
    `Why: ${first.why}`,
  ]
}

function describeRefusal(refusal: Refusal, trace: Trace): readonly string[] {
  const { index, step, why, instead } = refusal
  const inKafkaTerms = explainRefusedEvent(trace, refusal)
  return [
    `step ${index + 1}, ${formatTraceStep(step)}, is not possible: ${inKafkaTerms ?? why}`,
    `${instead.replace(/^no /, "No ")}.`,
    advise(refusal, trace),
  ]
}

function advise({ kind, budget }: Refusal, { system }: Trace): string {
  if (budget !== undefined) return `Raise budgets.${budget} in the config of the trace.`
  if (kind !== "not-enabled")
    return `${formatCommandLine("quorate", "list", system.name, ...(system.extension?.source ? ["--module", system.extension.source.file] : []))} shows the actions, their fields, and the settings that they need.`
  return "An earlier step may be missing: --changes shows what each step changed. If the model has changed since the trace was written, quorate check finds a new one."
}

/** What `replay --json` prints of one trace. */
export function replayToJson({
  trace,
  judgement,
  outcome: { verdict, sentences, ending = [] },
  knownBugs,
  aftermath,
  advice,
}: ReplayedTrace) {
  const [first = "", ...more] = sentences
  const { incident } = trace
  const checksAll = incident?.checksAll === true && judgement.kind !== "violated"
  const where = judgement.kind === "violated" ? [`where: ${truncateLine(formatData(judgement.where), 200)}`] : []
  return {
    verdict: verdict === "avoided" || verdict === "not-reproduced" ? "fixed" : verdict,
    outcome: verdict,
    trace: trace.file,
    model: trace.system.name,
    notes: trace.notes,
    backing: describeProfile(trace)[0] ?? null,
    knownBugs: knownBugs.map(knownBugToJson),
    property: checksAll ? null : trace.property.name,
    steps: trace.data.steps.length,
    step: "step" in judgement ? judgement.step : null,
    where: judgement.kind === "violated" ? judgement.where : null,
    refused: judgement.kind === "refused" ? refusedToJson(judgement.refusal) : null,
    leftOut: "leftOut" in judgement ? judgement.leftOut.map(refusedToJson) : [],
    lost: aftermath.lost,
    allowed: aftermath.allowed.map(({ name }) => name),
    ...(incident && {
      checked: incident.checksAll ? incident.checked : [trace.property.name],
      exempt: incident.exempt,
      exemptions: incident.exemptions.map(({ property, says }) => ({ property, says })),
      events: incident.events.map(eventToJson),
      ending: incident.ending,
    }),
    ...(advice && { preventedBy: advice.preventedBy, unmodelledBugs: advice.unmodelledBugs.map(knownBugToJson) }),
    says: [first, ...where, ...more, ...(advice?.sentences ?? []), ...ending],
  }
}

const eventToJson = ({ event, number, effect, stepsBefore, notes, impossible }: EventResult): EventResult => ({
  event,
  number,
  effect,
  stepsBefore,
  notes,
  impossible,
})

const refusedToJson = ({ index, step, kind, why, budget, field, reads, possible }: Refusal) => ({
  step: index + 1,
  action: step.action,
  choice: step.choice,
  kind,
  why,
  budget: budget ?? null,
  field: field ?? null,
  reads,
  possible,
})
