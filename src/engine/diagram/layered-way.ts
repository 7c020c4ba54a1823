// Finds the steps to a state of the diagram without guessing. It grows the set again from the initial state, by one rule at
// a time, and keeps each stage as a layer. The first layer that has a state tells which rule leads to it, and the layer
// before that has a predecessor.

import { invariant } from "../../support/errors.ts"
import { terminal } from "./nodes.ts"
import { listPredecessors, type Visit, type WayParts } from "./predecessors.ts"
import type { ProbedRule } from "./saturation.ts"
import { hasRow } from "./selection.ts"

interface Layer {
  /** It includes the earlier layers. */
  root: number
  /** The rule that has added its new states. The first layer has only the initial state. */
  readonly rule?: ProbedRule
}

export class LayeredWay {
  readonly #parts: WayParts
  readonly #layers: Layer[]
  /** The target, and later the earliest known state of the way. */
  #visit: Visit
  /** The rules take turns. */
  #turns = 0
  #idleTurns = 0

  constructor(parts: WayParts, target: Int32Array) {
    this.#parts = parts
    this.#layers = [{ root: parts.nodes.withInitialAbove(parts.levels.count, terminal) }]
    this.#visit = { row: target }
  }

  /** Adds a layer, or goes back one step. In the end it returns the initial state, from which `next` leads to the target. */
  advance(): Visit | undefined {
    const parts = this.#parts
    const has = ({ root }: Layer): boolean => hasRow(parts, root, this.#visit.row)
    parts.saturation.learn()
    if (!has(this.#layers.at(-1) as Layer)) return void this.#grow()
    const at = this.#layers.findIndex(has)
    const [before, { rule }] = [this.#layers[at - 1], this.#layers[at] as Layer]
    if (before === undefined || rule === undefined) return this.#visit
    const [predecessor] = listPredecessors(parts, before.root, rule, this.#visit)
    invariant(predecessor !== undefined || parts.queries.hasNews, "a state of a layer comes from the layer before")
    this.#visit = predecessor ?? this.#visit
    return undefined
  }

  #grow(): void {
    const { nodes, saturation, queries } = this.#parts
    const rule = saturation.rules[this.#turns % saturation.rules.length] as ProbedRule
    const last = (this.#layers.at(-1) as Layer).root
    const root = nodes.union(last, saturation.stepOnce(rule, last))
    if (root !== last) this.#layers.push({ root, rule })
    this.#turns += 1
    this.#idleTurns = root === last && !queries.hasNews ? this.#idleTurns + 1 : 0
    invariant(this.#idleTurns <= saturation.rules.length, "the target is reachable")
  }

  /** For `Nodes.collect`. */
  keep(move: (node: number) => number): void {
    for (const layer of this.#layers) layer.root = move(layer.root)
  }
}
