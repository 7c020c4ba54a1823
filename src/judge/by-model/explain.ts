import type { JudgedSystem } from "../judged-system.ts"
import { newEventReader } from "../read/event-reader.ts"
import type { History } from "../read/history.ts"
import type { HistoryEvent, Line, Operation } from "../read/line.ts"
import type { HistoryViolation, ToldOperation } from "../report.ts"
import { newJudge, type Stop } from "./judge.ts"
import { type Core, shrunk } from "./shrink.ts"

/** The lines of a history after its header. */
export function* linesIn<E extends HistoryEvent, C, S extends object>(
  system: JudgedSystem<E, C, S>,
  history: History,
  reader = newEventReader<E>(system, history),
): Iterable<Line<E>> {
  let isHeader = true
  for (const { data, number } of history.events()) {
    if (!isHeader) yield* reader.read(data, number)
    isHeader = false
  }
}

/** The lines about one part of the system, up to the one where it stopped. */
function linesAbout<E extends HistoryEvent, C, S extends object>(
  system: JudgedSystem<E, C, S>,
  history: History,
  { part, line: last }: Stop<E, S>,
): readonly Line<E>[] {
  const lines = new Set<Line<E>>()
  for (const line of linesIn(system, history)) {
    const parts = system.partsOf(line)
    // A request may not say yet which parts its answer is about.
    if (parts === "all" || parts.includes(part)) for (const one of [line.request, line]) if (one) lines.add(one)
    if (line.number === last.number && line.event.type === last.event.type) break
  }
  return [...lines].sort((a, b) => a.number - b.number)
}

/** Why an answer is impossible. Undefined where the part has too many states to prove that it is. */
export function explained<E extends HistoryEvent, C, S extends object>(
  system: JudgedSystem<E, C, S>,
  config: C,
  history: History,
  stop: Stop<E, S>,
  options: { readonly shouldStop: () => boolean },
): HistoryViolation | undefined {
  const { line, part, states } = stop
  const isWhole = line.event === system.end
  const core = shrunk(system, config, linesAbout(system, history, stop), { ...options, isWhole })
  if (core === undefined && stop.verdict === "undecided") return undefined
  const operation = (line.request ? undefined : core?.operations.at(-1)) ?? {
    request: line.request ?? line,
    answer: line.request && line,
  }
  const promise = core && brokenPromise(system, config, core, isWhole)
  return {
    line: line.number,
    part,
    operation: told(system, operation),
    allowed: system.allowed(config, line, states),
    ...(promise && { promise: { name: promise.name, says: promise.says } }),
    matters: (core?.operations ?? [operation]).map((one) => told(system, one)),
  }
}

/** The promise without which the same lines are possible. */
function brokenPromise<E extends HistoryEvent, C, S extends object>(
  system: JudgedSystem<E, C, S>,
  config: C,
  { lines }: Core<E>,
  isWhole: boolean,
): JudgedSystem<E, C, S>["promises"][number] | undefined {
  return system.promises.find(({ without }) => {
    const judge = newJudge(system, without(config))
    return lines.every((line) => judge.add(line) === undefined) && (!isWhole || judge.end() === undefined)
  })
}

function told<E extends HistoryEvent, C, S extends object>(
  system: JudgedSystem<E, C, S>,
  operation: Operation<E>,
): ToldOperation {
  const { request, answer } = operation
  const lines = [...new Set([request.number, answer?.number ?? request.number])]
  return { lines, process: request.event.process, ...system.textOf(operation) }
}
