import type { HistoryEvent, Line, Operation } from "../read/line.ts"
import { type JudgeOptions, newJudge } from "./judge.ts"
import type { ModelledSystem } from "./modelled-system.ts"

/** An operation as a smaller history has it: known as well as before, known less well, or left out. */
interface Kept<E extends HistoryEvent> {
  readonly operation: Operation<E>
  readonly known: "all" | "less" | "nothing"
}

/** The few operations that cannot all be true. */
export interface Core<E extends HistoryEvent> {
  /** By the place of their requests. */
  readonly operations: readonly Operation<E>[]
  /** The lines that are impossible by themselves, with all that may be left out gone. */
  readonly lines: readonly Line<E>[]
}

export interface ShrinkOptions {
  /** Whether the lines go to the end of the history, and the mistake may be that something is missing there. */
  readonly isWhole: boolean
  /** Whether to be content with what has been left out so far. */
  readonly shouldStop?: () => boolean
}

/** With less known, more states are possible. A smaller history that needs more than this is not tried to its end. */
const statesMax = 30

/** After so many lines in all trials together, the operations that are left are few enough. */
const linesMax = 50_000

/**
 * Shrinks a history that is impossible at its last line. An operation that is left out, or of which less is known, allows
 * more. So what remains is impossible by itself, and names the operations that contradict each other.
 */
export function shrunk<E extends HistoryEvent, C, S extends object>(
  system: ModelledSystem<E, C, S>,
  config: C,
  lines: readonly Line<E>[],
  options: ShrinkOptions,
): Core<E> | undefined {
  let tried = 0
  const isWrong = (some: readonly Kept<E>[], limits: JudgeOptions = {}): boolean => {
    const smaller = linesOf(system, some)
    tried += smaller.length
    return isImpossible(system, config, smaller, options.isWhole, limits)
  }
  const all = operationsOf(lines).map((operation): Kept<E> => ({ operation, known: "all" }))
  const canGo = ({ operation }: Kept<E>): boolean => system.weaker(operation) === undefined
  // What can be left out altogether goes first. It leaves fewer lines for the others, which make more states possible.
  const kept = withLess(withLess(all, canGo), () => true)
  if (!isWrong(kept)) return undefined
  return {
    operations: kept.flatMap(({ operation, known }) => (known === "all" ? [operation] : [])),
    lines: linesOf(system, kept),
  }

  /** Halves, quarters and so on of some operations are known less well, where the rest is impossible all the same. */
  function withLess(from: readonly Kept<E>[], isMeant: (one: Kept<E>) => boolean): readonly Kept<E>[] {
    let now = from
    const meant = from.flatMap((one, at) => (isMeant(one) ? [at] : []))
    for (let size = Math.ceil(meant.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
      for (let start = 0; start < meant.length; start += size) {
        if (tried > linesMax || options.shouldStop?.() === true) return now
        const some = new Set(meant.slice(start, start + size))
        const less = now.map((one, at) => (some.has(at) ? lessOf(system, one) : one))
        if (less.some((one, at) => one !== now[at]) && isWrong(less, { statesMax })) now = less
      }
    return now
  }
}

function lessOf<E extends HistoryEvent, C, S extends object>(system: ModelledSystem<E, C, S>, one: Kept<E>): Kept<E> {
  const { operation, known } = one
  if (known !== "all") return one
  return { operation, known: system.weaker(operation) === undefined ? "nothing" : "less" }
}

/** Requests with their answers. An event that answers nothing stands for itself. */
function operationsOf<E extends HistoryEvent>(lines: readonly Line<E>[]): readonly Operation<E>[] {
  const answers = new Map(lines.flatMap((line) => (line.request === undefined ? [] : [[line.request.number, line]])))
  return lines.flatMap((line) =>
    line.request === undefined ? [{ request: line, answer: answers.get(line.number) }] : [],
  )
}

function linesOf<E extends HistoryEvent, C, S extends object>(
  system: ModelledSystem<E, C, S>,
  kept: readonly Kept<E>[],
): readonly Line<E>[] {
  const lines = kept.flatMap(({ operation, known }): readonly (Line<E> | undefined)[] => {
    const { request, answer } = operation
    if (known === "nothing") return []
    if (known === "all" || answer === undefined) return [request, answer]
    return [request, { ...answer, event: system.weaker(operation) ?? answer.event }]
  })
  return lines.filter((line) => line !== undefined).sort((a, b) => a.number - b.number)
}

function isImpossible<E extends HistoryEvent, C, S extends object>(
  system: ModelledSystem<E, C, S>,
  config: C,
  lines: readonly Line<E>[],
  isWhole: boolean,
  limits: JudgeOptions,
): boolean {
  const judge = newJudge(system, config, limits)
  return lines.some((line) => judge.add(line) !== undefined) || (isWhole && judge.end() !== undefined)
}
