import type { Surroundings } from "../checker.ts"
import { told } from "../judged-system.ts"
import type { HistoryViolation, ToldOperation } from "../report.ts"
import { type Access, type Accesses, certainIn, knownAt, relyingOn } from "./access.ts"
import { conflictAt, type Decision, decide, isImpossible, lineOf } from "./decide.ts"
import { type RegisterEvent, registerEvents } from "./events.ts"
import type { Impossible } from "./first-impossible.ts"
import { readable } from "./readable.ts"

/** The work that one trial of a shorter history may take without getting further. */
const patience = 20_000

/** Why a line about a register is impossible. */
export function explained(
  part: string,
  { line, history, decision }: Impossible,
  around: Surroundings<RegisterEvent>,
): HistoryViolation {
  const core = coreOf(history, decision)
  const culprit = history.all.filter(({ answer }) => answer === line)
  const matters = [...new Set([...core, ...culprit, ...sourceOf(core, history, line)])].sort(
    (a, b) => a.request - b.request,
  )
  const places = matters.map(({ request, answer }) => [request, answer > line ? undefined : answer] as const)
  const operations = around.operationsAt(places).map((one) => told(registerEvents, one))
  return {
    line,
    part,
    operation: operations[matters.findIndex(({ answer }) => answer === line)] as ToldOperation,
    allowed: line === lineOf(decision) ? readable(decision) : [],
    promise: brokenPromise(core, knownAt(line, history), decision),
    matters: operations,
  }
}

/** The few answers that contradict each other. Halves, quarters and so on are left out, if the rest still has no order. */
function coreOf(history: Accesses, decision: Decision): readonly Access[] {
  const { options, conflict } = decision
  const line = lineOf(decision)
  let core =
    conflict ??
    conflictAt(line, history, options, patience) ??
    certainIn(history).filter(({ answer }) => answer <= line)
  let rest = relyingOn(core, history)
  for (let size = core.length >> 1; size >= 1; size >>= 1)
    for (let start = 0; start < core.length - 1 && !options.shouldStop(); ) {
      const fewer = core.toSpliced(start, Math.min(size, core.length - 1 - start))
      const shorter = relyingOn(fewer, rest)
      if (isImpossible(shorter, options, patience)) [core, rest] = [fewer, shorter]
      else start += size
    }
  return core
}

/** The last write of the value that the impossible answer has found. It shows where the value comes from. */
function sourceOf(core: readonly Access[], { all }: Accesses, line: number): readonly Access[] {
  const { from, answer = line } = core.at(-1) ?? {}
  const source = all.findLast(({ to, request }) => to !== undefined && to === from && request < answer)
  return source === undefined ? [] : [source]
}

/** If another first value explains everything up to the line, the setting may be wrong instead of the system. */
function brokenPromise(
  core: readonly Access[],
  history: Accesses,
  { options }: Decision,
): NonNullable<HistoryViolation["promise"]> {
  const { initial } = relyingOn(core, history)
  if (initial === undefined || decide({ ...history, initial: undefined }, options.shouldStop).outcome === "impossible")
    return {
      name: "registers-are-linearizable",
      says: "Each operation takes effect at one moment between its request and its answer.",
    }
  return {
    name: "registers-begin-with-their-first-value",
    says: `A register is ${initial} until somebody writes it. If yours begins with another value, set it with --initial.`,
  }
}
