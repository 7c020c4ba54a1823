// Steps backwards from a single state, for the searches that find the way to a state of the diagram.

import type { Step } from "../model.ts"
import { header, terminal } from "./nodes.ts"
import { applyMove, type Move, type Queries } from "./queries.ts"
import type { ProbedRule, Saturation } from "./saturation.ts"
import type { Diagram, Selection } from "./selection.ts"

export interface WayParts extends Diagram {
  readonly queries: Queries<object>
  readonly selection: Selection
  readonly saturation: Saturation
}

/** A state on a way to the target. */
export interface Visit {
  readonly row: Int32Array
  /** The step from here towards the target. */
  readonly next?: { readonly step: number; readonly visit: Visit }
}

/** Rows that differ only in zeros at their ends are the same state. */
export const keyOf = (row: Int32Array): string => row.subarray(0, row.findLastIndex(Boolean) + 1).join()

export function listSteps({ queries }: WayParts, first: Visit): readonly Step[] {
  const steps: Step[] = []
  for (let { next } = first; next !== undefined; next = next.visit.next)
    steps.push(queries.steps.list[next.step] as Step)
  return steps
}

/** The states of the set `root` from which a rule leads to a state. They can differ from it only in what the rule writes. */
export function listPredecessors(
  { nodes, levels, probes, meter, queries, selection }: WayParts,
  root: number,
  { rule, guard }: ProbedRule,
  visit: Visit,
): readonly Visit[] {
  const found: Visit[] = []
  const target = keyOf(visit.row)
  const tryPath = (): void => {
    const row = levels.fillRow()
    levels.fillRow(queries.row)
    for (const move of queries.moves[queries.ask(rule.effect)] ?? ([] as Move[]))
      if (keyOf(applyMove(queries.row.slice(), move)) === target) found.push({ row, next: { step: move.step, visit } })
  }
  const agrees = (level: number, value: number): boolean =>
    levels
      .slotsAt(level)
      .every((slot) => rule.effect.writes.has(slot) || levels.numberIn(level, value, slot) === (visit.row[slot] ?? 0))
  const descend = (node: number, context: number): void => {
    meter.tick()
    const level = nodes.levelOf(node)
    for (let at = node + header; at < nodes.endOf(node); at += 2) {
      const [value, child] = [nodes.words[at] as number, nodes.words[at + 1] as number]
      if (!agrees(level, value)) continue
      const below = probes.next(guard, context, level, value)
      if (!selection.has(guard, child, below)) continue
      if (child === terminal) tryPath()
      else descend(child, below)
    }
  }
  if (rule.effect.writes.size > 0) descend(root, guard.start)
  return found
}
