// Builds the report for a history of a register that is not linearizable: the few operations that contradict each
// other, and the values that an impossible read could have returned instead.

import { reportOperation } from "../judged-system.ts"
import type { ResponseExplanation, ToldOperation } from "../report.ts"
import { listCertain, type RegisterAccess, type RegisterHistory, truncateAt } from "./access.ts"
import { findConflict, type LinearizationProgress, lineOf, shrinkConflict } from "./conflict.ts"
import { decide, type LinearizabilityVerdict } from "./decide.ts"
import { registerEvents } from "./events.ts"
import type { RegisterViolation } from "./first-impossible.ts"
import { LinearizationSearch } from "./search/search.ts"
import { pathSince } from "./search/state.ts"

/** Why a line about a register is impossible. */
export function explainViolation(part: string, impossible: RegisterViolation): ResponseExplanation {
  const { line, history, decision } = impossible
  const core = findCore(history, decision)
  const last = history.all.findLast(({ answer }) => answer === line) as RegisterAccess
  const matters = [...new Set([...core, last, ...findSource(core, history)])].sort((a, b) => a.request - b.request)
  return {
    line,
    part,
    operation: reportAt(line, last),
    allowed: line === lineOf(decision) ? findReadableValues(decision) : [],
    rule: blamesStart(core, impossible) ? beginsAs(history.initial) : linearizable,
    matters: matters.map((one) => reportAt(line, one)),
  }
}

/** An access as the history shows it up to a line. */
function reportAt(line: number, { request, answer, from, to, effect, process, error }: RegisterAccess): ToldOperation {
  const f = to === undefined ? "read" : from === undefined ? "write" : "cas"
  const type = effect === "refused" ? "fail" : "ok"
  return reportOperation(registerEvents, {
    request: { number: request, event: { process, type: "invoke", f, from, value: to } },
    answer: answer > line ? undefined : { number: answer, event: { process, type, f, value: from, error } },
  })
}

/** The few responses that contradict each other. */
function findCore(history: RegisterHistory, decision: LinearizabilityVerdict): readonly RegisterAccess[] {
  const conflict =
    decision.conflict ??
    findConflict(history, decision) ??
    listCertain(history).filter(({ answer }) => answer <= lineOf(decision))
  return shrinkConflict(conflict, history, decision.options)
}

/** The last write of the value that the impossible response has found. It shows where the value comes from. */
function findSource(core: readonly RegisterAccess[], { all }: RegisterHistory): readonly RegisterAccess[] {
  const { from, answer } = core.at(-1) as RegisterAccess
  const source = all.findLast(({ to, request }) => to !== undefined && to === from && request < answer)
  return source === undefined ? [] : [source]
}

const linearizable = {
  name: "registers-are-linearizable",
  says: "Each operation takes effect at one moment between its request and its response.",
}

const beginsAs = (initial: string | undefined): typeof linearizable => ({
  name: "registers-begin-with-their-first-value",
  says: `A register is ${initial} until somebody writes it. If yours begins with another value, set it with --initial.`,
})

/** Whether another first value explains everything up to the line. Then the setting may be wrong, and not the system. */
function blamesStart(core: readonly RegisterAccess[], { line, history, decision }: RegisterViolation): boolean {
  const firstWrite = listCertain(history).find(({ to }) => to !== undefined)?.answer ?? line
  if (history.initial === undefined || core.every(({ request }) => request > firstWrite)) return false
  return (
    decide({ ...truncateAt(line, history), initial: undefined }, decision.options.shouldStop).outcome !== "impossible"
  )
}

/** How many moments before the read the order may change, how many other values are tried, and with how much work each. */
const momentsMax = 40
const valuesMax = 20
const stepLimit = 500

/**
 * The values that an impossible read could have shown: those of the best order while the read was open, and those that a
 * change at the end of this order explains. So every value is right, but in a long history one may be missing.
 */
function findReadableValues({ prepared, furthest, options }: LinearizationProgress): readonly string[] {
  const answer = prepared.moments[furthest.at]
  if (answer === undefined || answer.access.to !== undefined) return []
  const read = answer.access
  const asked = prepared.moments.findLastIndex(({ access, isResponse }) => access === read && !isResponse)
  const path = pathSince(asked - momentsMax, furthest)
  // `held` has the values of the best order while the read was open. Each of the `others` needs a short search from `start`,
  // with the read changed to return it.
  const held = new Set(path.filter(({ at }) => at > asked).map(({ value }) => value))
  const start = path.at(-1)?.previous
  const moments = prepared.moments.slice(0, furthest.at + 1)
  const written = moments.slice(start?.at).map(({ access }) => access.to)
  const others = [...new Set([...written.reverse(), ...[...prepared.pools.keys()].reverse(), ...prepared.initials])]

  function canRead(from: string | undefined): boolean {
    if (from === undefined || from === read.from || held.has(from)) return false
    const access = { ...read, from }
    moments[asked] = { line: read.request, access, isResponse: false }
    moments[furthest.at] = { line: read.answer, access, isResponse: true }
    return (
      new LinearizationSearch({ ...prepared, moments }, { ...options, isCounted: () => true }, start).run(stepLimit) ===
      "found"
    )
  }

  return [...held, ...others.slice(0, valuesMax).filter(canRead)].filter((value) => value !== undefined)
}
