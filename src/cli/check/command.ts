import { existsSync } from "node:fs"
import { join } from "node:path"
import { type BugExplanation, explainViolation } from "../../commands/bugs/explain-violation.ts"
import { resolveRunSettings } from "../../commands/check/options.ts"
import { type CheckResult, violationsOf } from "../../commands/check/outcome.ts"
import { encodeShard, type ShardOrigin } from "../../commands/check/shard-json.ts"
import { prepareTimings, type TraceEvents } from "../../commands/check/trace-events.ts"
import { checkPastUnlistedBugs } from "../../commands/check/unlisted-bugs.ts"
import type { Model } from "../../engine/index.ts"
import { estimateHealingSteps } from "../../engine/random/sample.ts"
import { readBugs } from "../../formats/spec/bugs.ts"
import { extendSystems } from "../../formats/spec/extension.ts"
import { findScenario } from "../../formats/spec/find-scenario.ts"
import { customOrigin, isCustom } from "../../formats/spec/model-origin.ts"
import { buildScenario, readScenario, type Scenario } from "../../formats/spec/scenario.ts"
import type { SystemExtension } from "../../formats/spec/system.ts"
import { QuorateError } from "../../support/errors.ts"
import { readText } from "../../support/file.ts"
import { version } from "../../support/version.ts"
import { parseText } from "../../support/yaml/document.ts"
import type { CommandContext } from "../context.ts"
import { type ExitCode, exitCodes, exitInterrupted, pickWorstExitCode } from "../exit.ts"
import { readModelName } from "../input/model-name.ts"
import { withModule } from "../input/module.ts"
import { isTrace, refuseModule } from "../input/wrong-file.ts"
import { writePages } from "../print/page-file.ts"
import { buildTracePage, type DrawnTrace, printTraces } from "../print/picture-options.ts"
import { checkHelp } from "./help.ts"
import { checkToJson } from "./json.ts"
import { describeLength, formatCheckReport } from "./lines.ts"
import { describeChanges } from "./module-lines.ts"
import { checkWithProgress } from "./progress.ts"
import { type CheckRequest, parseCheckRequest } from "./run-options.ts"
import { saveTraces } from "./save-traces.ts"
import { formatTimingsReport } from "./timing-lines.ts"
import { loadTraceToCheck } from "./trace-input.ts"

/** `quorate check [SCENARIO…]`: looks for a way to violate a property of each scenario. */
export function check(args: readonly string[], context: CommandContext): ExitCode {
  const request = parseCheckRequest(args)
  if (request === "help") return context.help(checkHelp)
  return withModule(request.module, context, (extension) => checkScenarios(request, extension, context))
}

/** The model that a command line needs, if it is only one. */
export const findModelName = (args: readonly string[]): string | undefined =>
  readModelName(() => {
    const request = parseCheckRequest(args)
    return request === "help" ? [] : request.scenarios.map((given) => findScenario(given).path)
  })

/** What a word of the command line names: a scenario, or a trace with its cluster. */
interface Subject {
  readonly scenario: Scenario
  readonly trace?: TraceEvents
}

function checkScenarios(given: CheckRequest, extension: SystemExtension, context: CommandContext): number {
  const { io, root } = context
  const ownText = given.scenarios.length === 0 && extension.model ? writeScenarioFor(extension.model) : undefined
  const request = given.scenarios.length > 0 ? given : { ...given, scenarios: [(ownText && given.module) ?? "default"] }
  const subjects = request.scenarios.map((name): Subject => {
    // An extended system records which rules made a difference, so each scenario gets its own.
    const systems = extendSystems(context.systems, extension)
    if (ownText === undefined) return loadSubject(name, request, { ...context, systems })
    return { scenario: buildScenario(parseText(ownText, name), systems, request.overrides, root) }
  })
  const scenarios = subjects.map(({ scenario }) => scenario)
  for (const { file, system } of scenarios)
    if (extension.model !== undefined && !isCustom(system))
      io.err(
        `note: ${given.module}: its model is not used, because ${file} has the model ${system.name}. To check yours, leave out the scenario`,
      )
  // A wrong option is rejected before the first check begins.
  for (const scenario of scenarios) resolveRunSettings(scenario, request)
  const single = (["checkpoint", "shard"] as const).find((option) => request[option] !== undefined)
  if (single !== undefined && scenarios.length > 1)
    throw new QuorateError(
      "USAGE",
      `--${single}: expected one scenario, found ${scenarios.length}; each needs its own file`,
    )
  const checks = subjects.map(
    ({ scenario, trace }) =>
      () =>
        checkPastUnlistedBugs(scenario, { ...request, trace }, { host: io, root }, (one, options) =>
          checkWithProgress(io, one, options),
        ),
  )
  const [scenario] = scenarios
  if (request.shard === undefined || scenario === undefined) return reportChecks(checks, request, context)
  const text = ownText ?? readText(findScenario(request.scenarios[0] ?? "", root).path)
  return reportChecks(checks, request, context, { scenario, text, version: version(root) })
}

/** A user's model needs no scenario file. A shard stores this text in its place. */
function writeScenarioFor(model: Model<object>): string {
  const { name, about } = customOrigin(model).system
  return JSON.stringify({ model: name, about })
}

/** Makes checks one after another, prints and saves their results, and returns the exit code. */
export function reportChecks(
  checks: readonly (() => CheckResult)[],
  request: CheckRequest,
  context: CommandContext,
  origin?: ShardOrigin,
): number {
  const { io } = context
  const say = request.json || request.form !== undefined ? io.err : io.out
  const results: object[] = []
  const traces: DrawnTrace[] = []
  const pages: DrawnTrace[] = []
  const codes: number[] = []
  for (const [index, makeCheck] of checks.entries()) {
    const { checked, explained } = withExplanations(makeCheck(), context)
    const saved = saveTraces(checked, request, io)
    if (index > 0) say("")
    const own = { ...request, scenarios: request.scenarios.slice(index, index + 1) }
    const { timings, report } = checked
    const lines =
      timings !== undefined && report.violation === undefined
        ? formatTimingsReport(checked, timings, own, io)
        : formatCheckReport(checked, saved, explained, own, io)
    for (const line of lines) say(line)
    const shard = origin && encodeShard(checked, request, origin)
    results.push({ ...checkToJson(checked, saved, explained), timings, shard })
    const drawn = drawTraces(checked)
    traces.push(...drawn)
    pages.push(...(drawn.length > 0 ? drawn : [drawInitialState(checked)]))
    codes.push(checked.stopped === "interrupted" ? exitInterrupted : exitCodes[checked.verdict])
    if (checked.stopped === "interrupted") break
    if (checked.verdict === "violated" && !writesFiles(request)) io.settled?.(exitCodes.violated)
  }
  if (request.json) io.out(JSON.stringify(request.scenarios.length === 1 ? results[0] : { results }, null, 2))
  printTraces(request.form, traces, io)
  if (request.html !== undefined) writePages(request.html, pages.map(buildTracePage), io)
  return pickWorstExitCode(codes)
}

/** Where nothing is violated, a page shows the start, from where its reader can run the model. */
const drawInitialState = ({ scenario, properties, verdict }: CheckResult): DrawnTrace => ({
  model: scenario.model,
  system: scenario.system,
  config: scenario.config,
  property: properties[0]?.name ?? "no-deadlock",
  steps: [],
  where: {},
  says: scenario.about,
  source: scenario.file,
  isBroken: false,
  verdict: `${exitCodes[verdict] === 0 ? "✓" : "?"} ${verdict}`,
  notes: [
    `No property is violated.${scenario.system.extension ? "" : " Explore the model by choosing steps yourself."}`,
  ],
})

function drawTraces(checked: CheckResult): readonly DrawnTrace[] {
  const { scenario, report, properties, verdict } = checked
  return violationsOf(report).map((violation) => ({
    ...violation,
    model: scenario.model,
    system: scenario.system,
    config: scenario.config,
    says: properties.find(({ name }) => name === violation.property)?.says ?? violation.property,
    source: scenario.file,
    isBroken: verdict !== "reached",
    verdict: verdict === "reached" ? "✓ reached" : "✗ violated",
    notes: [describeLength(violation), ...describeChanges(checked)],
  }))
}

/** For each violation, the known bugs that explain it. The time for that counts as that of the check. */
function withExplanations(
  checked: CheckResult,
  { io, root }: CommandContext,
): { readonly checked: CheckResult; readonly explained: readonly (readonly BugExplanation[])[] } {
  const { scenario, report, verdict, seconds } = checked
  const folder = join(root, "spec/bugs")
  if (verdict !== "violated" || !existsSync(folder)) return { checked, explained: [] }
  const start = io.now()
  const bugs = readBugs(folder)
  const explained = violationsOf(report).map((violation) => {
    if (violation.unsettledAfter === undefined) return explainViolation(violation, scenario, bugs)
    // Each fix is tried, and most leave the cluster unsettled. One that helps lets it settle in the usual time.
    const healingLimit = estimateHealingSteps(scenario.model)
    return explainViolation({ ...violation, healing: [] }, { ...scenario, healingLimit }, bugs)
  })
  return { checked: { ...checked, seconds: seconds + io.now() - start }, explained }
}

/** Whether a check does more than print. */
const writesFiles = ({ traceDir, checkpoint, html }: CheckRequest): boolean =>
  traceDir !== undefined || checkpoint !== undefined || html !== undefined

const loadSubject = (given: string, request: CheckRequest, context: CommandContext): Subject =>
  isTrace(given)
    ? prepareTimings(loadTraceToCheck(given, request, context))
    : { scenario: loadScenario(given, request, context) }

/** Reads a scenario, by its name or its file. */
export function loadScenario(given: string, { overrides }: CheckRequest, { io, systems, root }: CommandContext) {
  const { path, shownAs } = findScenario(given, root)
  refuseModule(path, io.program)
  return readScenario(path, systems, { overrides, shownAs, root })
}
