/**
 * Turns a violation that a test has found into a trace file. A trace stores a system's name and a configuration instead
 * of the model, so this file first replays the violation to find a system that really reproduces it. If a user has
 * changed the model so that none does, the trace is marked as needing that model.
 */
import { type Model, type Property, type Report, type Run, replay, type Violation } from "../engine/index.ts"
import { customModelPrefix, customOrigin, type ModelOrigin, originOf } from "../formats/spec/model-origin.ts"
import { judgeTrace } from "../formats/trace/judge.ts"
import type { TraceData } from "../formats/trace/trace.ts"
import { createTrace, traceOf as traceOfReport } from "../formats/trace/violation.ts"
import { saveTrace as writeTrace } from "../formats/trace/write.ts"
import type { SearchReport } from "../search/report.ts"
import { QuorateError } from "../support/errors.ts"

/** A scenario, or the parts of one in which a violation was found. */
interface TraceOrigin<S extends object> extends ModelOrigin {
  readonly model: Model<S>
  readonly properties: readonly Property<never>[]
  readonly file?: string | undefined
}

/**
 * Turns a violation into a self-contained trace, which replays without its scenario. The trace records whether it needs your own
 * property, rules or model.
 *
 * @example
 * if (report.violation) saveTrace(traceOf(scenario, report, report.violation), "found")
 * if (run.violation) saveTrace(traceOf(scenario, run), "found") // a run of modelRun
 */
export function traceOf<S extends object>(scenario: TraceOrigin<S>, run: Pick<Run, "violation">): TraceData
export function traceOf<S extends object>(scenario: TraceOrigin<S>, report: Report, violation: Violation): TraceData
export function traceOf<S extends object>(
  scenario: TraceOrigin<S>,
  result: Report | Pick<Run, "violation">,
  given?: Violation,
): TraceData {
  const violation = given ?? result?.violation
  const report = result as Report
  const isReport = typeof report?.engine === "string"
  if (scenario?.model === undefined || !Array.isArray(violation?.steps) || (given !== undefined && !isReport))
    throw new QuorateError(
      "USAGE",
      "traceOf: expected a scenario, and then a run of modelRun that has a violation, or a report and its violation",
    )
  if (!isReport) return createTrace({ by: "random" }, findReplayableOrigin(scenario, violation), violation)
  // `search` finds violations in clusters of its own.
  const { counterexample, knownBugs = [] } = report as Partial<SearchReport>
  const found = [counterexample, ...knownBugs].find((one) => one?.violation === violation)
  const origin = { ...scenario, ...found } as TraceOrigin<S>
  return traceOfReport(findReplayableOrigin(origin, violation), report, violation)
}

/** Like `traceOf`, for `assertModel`, which has no report but knows the seed. */
export const createRunTrace = <S extends object>(
  origin: TraceOrigin<S>,
  violation: Violation,
  seed: number,
): TraceData => createTrace({ by: "random", seed }, findReplayableOrigin(origin, violation), violation)

/** Names a system that really has the violation. */
function findReplayableOrigin<S extends object>(
  given: TraceOrigin<S>,
  violation: Violation,
): Required<TraceOrigin<object>> {
  const model = given.model as unknown as Model<object>
  const properties = given.properties as readonly Property<object>[]
  const run = replay(model, violation.steps)
  if (run.kind === "refused")
    throw new QuorateError(
      "USAGE",
      `traceOf: step ${run.refusal.index + 1} is impossible in this model. Pass the model in which the violation was found`,
    )
  const property = properties.find(({ name }) => name === violation.property)
  const candidates = [given, originOf(model)]
  const { system, config } =
    candidates.find((one) => one && reproduces(one, violation, property)) ?? customOrigin(model)
  return { system, config, model, properties, file: given.file }
}

function reproduces({ system, config }: ModelOrigin, violation: Violation, property?: Property<object>): boolean {
  const model = system.model(config)
  if (replay(model, violation.steps).kind === "refused") return false
  if (property === undefined) return true
  const data = createTrace(
    { by: "hand" },
    { system, config, model, properties: [property], file: undefined },
    violation,
  )
  return judgeTrace({ file: "", data, system, config, notes: [], model, property, overrides: [] }).kind === "violated"
}

/**
 * Writes a trace to `folder`, and returns its path. The file is named after the property, with a number added if a different trace
 * has that name. `replayWith` gives the command in its header.
 */
export function saveTrace(trace: TraceData, folder: string, replayWith?: (path: string) => string): string {
  const inTest = (): string => `assertTraces(${JSON.stringify(folder)}, { model, properties })`
  return writeTrace(trace, folder, replayWith ?? (trace.model.startsWith(customModelPrefix) ? inTest : undefined))
}

/** Saves the trace of a failed assertion, and returns the lines that say so. An unwritable folder must not hide the failure. */
export function saveFailure(traceDir: string | undefined, makeTrace: () => TraceData): readonly string[] {
  if (traceDir === undefined) return []
  try {
    return [`Trace: ${saveTrace(makeTrace(), traceDir)}`]
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error
    return [error.message]
  }
}
