import { findAftermath } from "../../commands/replay/aftermath.ts"
import { type LoadedTrace, loadTrace } from "../../commands/replay/load.ts"
import { extendSystems, withoutRules } from "../../formats/spec/extension.ts"
import type { Override } from "../../formats/spec/overrides.ts"
import type { SystemExtension } from "../../formats/spec/system.ts"
import { findTrace } from "../../formats/trace/find-trace.ts"
import { type Judgement, judgeTrace } from "../../formats/trace/judge.ts"
import { readTrace, type Trace } from "../../formats/trace/read.ts"
import type { IncidentTrace } from "../../incidents/load.ts"
import type { IncidentViolation } from "../../incidents/result/timeline-parts.ts"
import { QuorateError } from "../../support/errors.ts"
import { packageRoot } from "../../support/package-root.ts"
import { wrapText } from "../../support/text.ts"
import type { CommandContext } from "../context.ts"
import { type ExitCode, pickWorstExitCode } from "../exit.ts"
import { parse, parseDuration } from "../input/arguments.ts"
import { readModelName } from "../input/model-name.ts"
import { moduleOption, parseModuleOption, withModule } from "../input/module.ts"
import { parseSetOptions } from "../input/set-options.ts"
import { readTraceDocument } from "../input/trace-file.ts"
import { createStyles } from "../io.ts"
import { showEventProgress } from "../print/event-progress.ts"
import { describeProfile } from "../print/evidence.ts"
import { drawIncidentTrace, formatIncidentTimeline, refuseIfLong } from "../print/incident-timeline.ts"
import { checkPageFile, writePages } from "../print/page-file.ts"
import {
  buildTracePage,
  type DrawnTrace,
  parseOutputFormat,
  pictureOptions,
  printTraces,
} from "../print/picture-options.ts"
import { noteRelease } from "../print/release-note.ts"
import {
  formatTraceLines,
  type PrintedTrace,
  parseTraceDetail,
  type TraceDetail,
  traceOptions,
} from "../print/violation-lines.ts"
import { addedRules } from "./harmless.ts"
import { replayHelp } from "./help.ts"
import { chooseRealSubject, describeIncident, judgeIncident } from "./incident.ts"
import { describeKnownBug, findKnownBugs, readCatalogueBugs } from "./known-bugs.ts"
import { describeReplay, markOf, type ReplayedTrace, replayToJson } from "./outcome.ts"
import { saveShrunk, shrinkOptions } from "./shrink.ts"

const replayOptions = {
  set: { type: "string", multiple: true },
  settle: { type: "boolean" },
  real: { type: "boolean" },
  release: { type: "string" },
  ...moduleOption,
  ...shrinkOptions,
  ...traceOptions,
  ...pictureOptions,
} as const

type ReplayArguments = ReturnType<typeof parse<typeof replayOptions>>

/** `quorate replay TRACE…`: runs the steps of traces again, and says whether their properties are still violated. */
export function replay(args: readonly string[], context: CommandContext): ExitCode {
  const { io, systems, root, incidents, help } = context
  const parsed = parse("replay", args, replayOptions)
  const { values, positionals } = parsed
  if (values.help === true) return help(replayHelp)
  noteRelease(values.release, io)
  if (positionals.length === 0) throw new QuorateError("USAGE", "replay: expected a trace file, found none")
  const overrides = parseSetOptions(values.set, args)
  if (values.real === true) {
    if (values.module !== undefined)
      throw new QuorateError("USAGE", "--module: expected it without --real, because real servers cannot run your code")
    const document = readTraceDocument(requireOneTrace(positionals, values), context, overrides)
    const { trace, obstacle } = chooseRealSubject(
      loadTrace(document, systems, { overrides, root, incidents, settles: values.settle }),
    )
    const options = { release: values.release, isJson: values.json === true, obstacle }
    return import("./real.ts").then(({ replayReal }) => replayReal(trace, options, io))
  }
  if (values.release !== undefined) throw new QuorateError("USAGE", "--release: expected --real with it, found none")
  return withModule(parseModuleOption(values.module), context, (extension) =>
    replayOnModel(parsed, overrides, extension, context),
  )
}

/** The model that a command line needs, if it is only one. */
export const findModelName = (args: readonly string[]): string | undefined =>
  readModelName(() =>
    parse("replay", args, replayOptions).positionals.map((given) => findTrace(given, packageRoot).path),
  )

function replayOnModel(
  { values, positionals }: ReplayArguments,
  overrides: readonly Override[],
  extension: SystemExtension,
  context: CommandContext,
): number {
  const { io, root } = context
  const systems = extendSystems(context.systems, extension)
  const form = parseOutputFormat(values)
  const html = checkPageFile(values.html)
  if ((form === "itf" || form === "svg") && positionals.length > 1)
    throw new QuorateError("USAGE", `--${form}: expected one trace, found ${positionals.length}; print each separately`)
  const say = values.json === true || form !== undefined ? io.err : io.out
  const stray = (["budget", "trace-dir"] as const).find((flag) => values[flag] !== undefined && !values.shrink)
  if (stray !== undefined) throw new QuorateError("USAGE", `--${stray}: expected --shrink with it, found none`)
  const results = positionals.map((given): ReplayedTrace => {
    const document = readTraceDocument(given, context, overrides)
    const how = { root, incidents: context.incidents, settles: values.settle }
    const original = loadTrace(document, systems, { ...how, overrides, onEvent: showEventProgress(io) })
    io.status("")
    const shrunk =
      values.shrink && saveShrunk(original, io, parseDuration("budget", values.budget), values["trace-dir"])
    const trace: LoadedTrace = shrunk
      ? { ...readTrace(shrunk, systems, [], root), incidents: original.incidents }
      : original
    if (isIncident(trace)) refuseIfLong(trace, { ...parseTraceDetail(values), form, html })
    const judgement = isIncident(trace) ? judgeIncident(trace) : judgeTrace(trace)
    // To tell a fix from steps that never violated the property, the trace may be loaded again as it was recorded:
    // without `--set`, and without the rules that the module has replaced since.
    const asRecorded = systems.map((system) => withoutRules(system, addedRules(original)))
    const recorded = (): Trace => loadTrace(document, asRecorded, { ...how, overrides: [] })
    const { steps, healing = [] } = selectShownParts(trace, judgement)
    // The lost records and the notices of these steps, whichever property the trace is about.
    const aftermath = findAftermath(trace, [...steps, ...healing])
    const outcome = isIncident(trace)
      ? describeIncident(trace, judgement, recorded)
      : describeReplay({ trace, judgement, aftermath }, recorded)
    const named = findKnownBugs({ trace, judgement }, root)
    const advice = isIncident(trace) ? trace.incidents?.adviseOnIncident(trace, named.length > 0) : undefined
    const knownBugs = [...named, ...readCatalogueBugs(advice?.causes ?? [], root)]
    return { trace, judgement, outcome, aftermath, knownBugs, advice }
  })
  for (const [index, result] of results.entries()) {
    if (index > 0) say("")
    for (const line of formatReplay(result, parseTraceDetail(values), context)) say(line)
  }
  const drawn = results.map(drawTrace)
  printTraces(form, drawn, io)
  if (html !== undefined) writePages(html, drawn.map(buildTracePage), io)
  const documents = results.map(replayToJson)
  if (values.json === true)
    io.out(JSON.stringify(documents.length === 1 ? documents[0] : { results: documents }, null, 2))
  return pickWorstExitCode(results.map(({ outcome }) => outcome.exitCode))
}

/** `--real` reproduces one trace, and shows the real cluster in place of the model's steps. */
function requireOneTrace([given = "", ...more]: readonly string[], values: Readonly<Record<string, unknown>>): string {
  if (more.length > 0) throw new QuorateError("USAGE", `--real: expected one trace, found ${more.length + 1}`)
  const stray = Object.keys({ ...shrinkOptions, ...traceOptions, ...pictureOptions }).find(
    (flag) => values[flag] !== undefined,
  )
  if (stray === undefined) return given
  throw new QuorateError("USAGE", `--${stray}: expected it without --real, because it shows the steps of the model`)
}

function formatReplay(
  { trace, judgement, outcome, knownBugs, advice }: ReplayedTrace,
  shown: TraceDetail,
  { io }: CommandContext,
): readonly string[] {
  const { strong, good, bad } = createStyles(io)
  const { data, property, model, file, notes } = trace
  const { verdict, sentences, ending = [] } = outcome
  const mark = { "✓": good, "✗": bad, "-": strong }[markOf(outcome)](markOf(outcome))
  const timeline = isIncident(trace)
    ? formatIncidentTimeline(trace, violationOf(judgement), shown, io)
    : formatTraceLines({ ...selectShownParts(trace, judgement), model, property: property.name }, shown, io)
  return [
    ...wrapText(`${file}: ${data.says ?? property.says}`, io.width).map(strong),
    ...[...describeProfile(trace), ...notes, ...uncheckedNotes(trace)].flatMap((note) =>
      wrapText(note, io.width, "  "),
    ),
    ...timeline,
    "",
    ...wrapText(`${mark} ${strong(verdict)}: ${sentences[0] ?? ""}`, io.width, "", "  "),
    ...[...sentences.slice(1), ...knownBugs.flatMap(describeKnownBug), ...(advice?.sentences ?? []), ...ending].flatMap(
      (sentence) => wrapText(sentence, io.width, "  "),
    ),
  ]
}

/** A replay checks only the property of its trace. */
function uncheckedNotes({ system, property, incident }: LoadedTrace): readonly string[] {
  if (incident?.checksAll) return []
  const others = (system.extension?.properties ?? []).map(({ name }) => name).filter((name) => name !== property.name)
  return others.length === 0 ? [] : [`Not checked, because the trace is about another property: ${others.join(", ")}`]
}

/** What a replay shows of a trace: the steps that ran, and where they violate the property. */
function selectShownParts(trace: Trace, judgement: Judgement): Omit<PrintedTrace, "model"> {
  const isBroken = judgement.kind === "violated"
  const { healing, unsettledAfter, loop, where = trace.data.where ?? {} } = isBroken ? judgement : {}
  return { steps: selectReplayedSteps(trace, judgement), healing, unsettledAfter, loop, where, isBroken }
}

function drawTrace({ trace, judgement, outcome, knownBugs, advice }: ReplayedTrace): DrawnTrace {
  const { data, property, model, system, config, file } = trace
  const { verdict, sentences, ending = [] } = outcome
  const notes = [
    ...sentences,
    ...describeProfile(trace),
    ...knownBugs.flatMap(describeKnownBug),
    ...(advice?.sentences ?? []),
    ...ending,
  ]
  const caption = { says: data.says ?? property.says, verdict: `${markOf(outcome)} ${verdict}`, notes }
  if (isIncident(trace)) {
    const says = trace.incident.plan.file.about ?? sentences[0] ?? ""
    return drawIncidentTrace(trace, violationOf(judgement), { ...caption, says })
  }
  return {
    ...selectShownParts(trace, judgement),
    ...caption,
    model,
    system,
    config,
    property: property.name,
    source: file,
  }
}

const isIncident = (trace: LoadedTrace): trace is IncidentTrace & LoadedTrace => trace.incident !== undefined

const violationOf = (judgement: Judgement): IncidentViolation | undefined =>
  judgement.kind === "violated" ? { ...judgement, length: judgement.step } : undefined

/** The steps that still run, up to the one that violates the property or reaches the goal. */
function selectReplayedSteps({ data: { steps } }: Trace, judgement: Judgement): Trace["data"]["steps"] {
  const leftOut = "leftOut" in judgement ? judgement.leftOut.map(({ index }) => index) : []
  const end = "step" in judgement ? judgement.step : steps.length
  return steps.filter((_, index) => !leftOut.includes(index)).slice(0, end)
}
