import type { Surroundings } from "../checker.ts"
import { told } from "../judged-system.ts"
import type { HistoryEvent, Line } from "../read/line.ts"
import type { HistoryViolation } from "../report.ts"
import { newJudge, type Stop } from "./judge.ts"
import type { ModelledSystem } from "./modelled-system.ts"
import { type Core, shrunk } from "./shrink.ts"

/** The lines about one part of the system, up to the one where it stopped. */
function linesAbout<E extends HistoryEvent, C, S extends object>(
  system: ModelledSystem<E, C, S>,
  all: Iterable<Line<E>>,
  { part, line: last }: Stop<E, S>,
): readonly Line<E>[] {
  const lines = new Set<Line<E>>()
  for (const line of all) {
    const parts = system.partsOf(line)
    // A request may not say yet which parts its answer is about.
    if (parts === "all" || parts.includes(part)) for (const one of [line.request, line]) if (one) lines.add(one)
    if (line.number === last.number && line.event.type === last.event.type) break
  }
  return [...lines].sort((a, b) => a.number - b.number)
}

/** Why an answer is impossible. Undefined where the part has too many states to prove that it is. */
export function explained<E extends HistoryEvent, C, S extends object>(
  system: ModelledSystem<E, C, S>,
  config: C,
  stop: Stop<E, S>,
  { lines, shouldStop }: Surroundings<E>,
): HistoryViolation | undefined {
  const { line, part, states } = stop
  const isWhole = line.event === system.end
  const core = shrunk(system, config, linesAbout(system, lines(), stop), { shouldStop, isWhole })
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
  system: ModelledSystem<E, C, S>,
  config: C,
  { lines }: Core<E>,
  isWhole: boolean,
): ModelledSystem<E, C, S>["promises"][number] | undefined {
  return system.promises.find(({ without }) => {
    const judge = newJudge(system, without(config))
    return lines.every((line) => judge.add(line) === undefined) && (!isWhole || judge.end() === undefined)
  })
}
