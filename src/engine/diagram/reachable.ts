// The set of reachable states, while it grows.
//
// A rule may learn more after a node was closed. So the search goes in rounds, each of which closes every node again. It
// ends with a round that has added no state and learned nothing: that round has fired every rule on every state.
//
// The first round climbs from the last level to the first. So the set is also seen to grow if most of the work is in the lower levels.

import type { Nodes } from "./nodes.ts"
import { terminal } from "./nodes.ts"
import type { Closing, Saturation } from "./saturation.ts"
import type { Diagram } from "./selection.ts"

const newClosing = (edges: Map<number, number>): Closing => ({
  edges,
  pending: new Set(edges.keys()),
  isOutermost: true,
})

export class Reachable {
  isComplete = false
  readonly #nodes: Nodes
  readonly #saturation: Saturation
  /** The set at the beginning of the round. */
  #before: number
  #lessonsBefore = -1
  /** The node that a round is closing, and its level. Above it, each state has the initial values. */
  #top: Closing | undefined = newClosing(new Map([[0, terminal]]))
  #level: number

  constructor({ nodes, levels }: Diagram, saturation: Saturation) {
    this.#nodes = nodes
    this.#saturation = saturation
    this.#level = levels.count - 1
    this.#before = this.root
  }

  /** Each of its states is reachable, by way of states in this set. */
  get root(): number {
    if (this.#top === undefined) return this.#before
    return this.#nodes.withInitialAbove(this.#level, this.#nodes.fromEdges(this.#level, this.#top.edges))
  }

  /** Goes on until the set is complete, or the meter pauses it. */
  grow(): void {
    const [nodes, saturation] = [this.#nodes, this.#saturation]
    while (!this.isComplete) {
      saturation.learn()
      this.#top ??= this.#beginRound()
      saturation.closeEdges(this.#level, this.#top)
      if (this.#level > 0) {
        this.#top = newClosing(new Map([[0, nodes.fromEdges(this.#level, this.#top.edges)]]))
        this.#level -= 1
        continue
      }
      saturation.learn()
      const { root } = this
      const hasLearned = saturation.lessons !== this.#lessonsBefore
      this.isComplete = root === this.#before && !hasLearned
      // A cached image lacks what was learned after it was computed, which costs further rounds. So the images are
      // dropped once a round has learned nothing.
      if (!this.isComplete && !hasLearned) saturation.forget()
      nodes.forgetClosures()
      this.#before = root
      this.#lessonsBefore = saturation.lessons
      this.#top = undefined
    }
  }

  #beginRound(): Closing {
    const edges = this.#nodes.edgesOf(this.#before)
    const done = new Map<number, number>()
    for (const [value, child] of edges) edges.set(value, this.#saturation.closeAll(child, done))
    return newClosing(edges)
  }

  /** For `Nodes.collect`. */
  keep(move: (node: number) => number): void {
    this.#before = move(this.#before)
    const edges = this.#top?.edges
    for (const [value, child] of edges ?? []) edges?.set(value, move(child))
  }
}
