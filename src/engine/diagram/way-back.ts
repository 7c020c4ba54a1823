// Finds the steps from the initial state to a state of the diagram. It searches backwards among the reachable states, and
// prefers those that differ least from the initial one. So the way is short, but not always a shortest one.

import { invariant } from "../../support/errors.ts"
import type { Step } from "../model.ts"
import { header, terminal } from "./nodes.ts"
import { applyMove, type Move, type Queries } from "./queries.ts"
import type { ProbedRule } from "./saturation.ts"
import type { Diagram, Selection } from "./selection.ts"

interface Visit {
  readonly row: Int32Array
  readonly distance: number
  /** The step from here towards the target. */
  readonly next?: { readonly step: number; readonly visit: Visit }
}

/** Estimates how far a row is from the initial one, which is all zeros. Values that were found later have larger numbers. */
const distanceOf = (row: Int32Array): number => row.reduce((sum, number) => sum + Math.log2(1 + number), 0)

const keyOf = (row: Int32Array): string => row.subarray(0, row.findLastIndex(Boolean) + 1).join()

export class WayBack {
  readonly #queries: Queries<object>
  readonly #diagram: Diagram
  readonly #selection: Selection
  /** From the farthest to the nearest. */
  readonly #queue: Visit[]
  readonly #seen = new Set<string>()

  constructor(queries: Queries<object>, diagram: Diagram, selection: Selection, target: Int32Array) {
    this.#queries = queries
    this.#diagram = diagram
    this.#selection = selection
    this.#queue = [{ row: target, distance: distanceOf(target) }]
    this.#seen.add(keyOf(target))
  }

  /** After a pause, it goes on. `learn` takes in what the rules have learned. */
  find(root: number, rules: readonly ProbedRule[], learn: () => void): readonly Step[] {
    const queue = this.#queue
    for (;;) {
      const visit = queue.at(-1)
      invariant(visit, "each state of the diagram is reachable within it")
      if (visit.distance === 0) return this.#listSteps(visit)
      learn()
      const found = rules.flatMap((rule) => this.#listPredecessors(root, rule, visit))
      if (this.#queries.hasNews) continue
      queue.pop()
      for (const one of found) {
        if (this.#seen.has(keyOf(one.row))) continue
        this.#seen.add(keyOf(one.row))
        queue.splice(queue.findLastIndex(({ distance }) => distance >= one.distance) + 1, 0, one)
      }
    }
  }

  #listSteps(first: Visit): readonly Step[] {
    const steps: Step[] = []
    for (let { next } = first; next !== undefined; next = next.visit.next)
      steps.push(this.#queries.steps.list[next.step] as Step)
    return steps
  }

  /** A predecessor can differ only in the components that the rule writes. */
  #listPredecessors(root: number, { rule, guard }: ProbedRule, visit: Visit): readonly Visit[] {
    const { nodes, levels, probes, meter } = this.#diagram
    const queries = this.#queries
    const found: Visit[] = []
    const target = keyOf(visit.row)
    const tryPath = (): void => {
      const row = levels.fillRow()
      levels.fillRow(queries.row)
      for (const move of queries.moves[queries.ask(rule.effect)] ?? ([] as Move[]))
        if (keyOf(applyMove(queries.row.slice(), move)) === target)
          found.push({ row, distance: distanceOf(row), next: { step: move.step, visit } })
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
        if (!this.#selection.has(guard, child, below)) continue
        if (child === terminal) tryPath()
        else descend(child, below)
      }
    }
    if (rule.effect.writes.size > 0) descend(root, guard.start)
    return found
  }
}
