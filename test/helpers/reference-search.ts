import { newInterner, rowKey } from "../../src/engine/components.ts"
import type { Model, Step } from "../../src/engine/model.ts"
import type { Property } from "../../src/engine/property.ts"
import { newPropertyChecker } from "../../src/engine/property-checker.ts"
import { enabledSteps, initialState, take } from "../../src/engine/walk.ts"

/** The part of an exhaustive report that must not depend on how the search works. */
export interface ReferenceReport {
  readonly distinct: number
  readonly generated: number
  readonly depth: number
  readonly violation: { readonly property: string; readonly steps: readonly Step[] } | undefined
}

/**
 * Visits every reachable state, breadth first, with the model's own code and whole states in memory. It is slow, but
 * simple enough to be trusted: tests compare the real search with it. `afterHealing` is not checked.
 */
export function referenceSearch<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  depthMax = Number.POSITIVE_INFINITY,
): ReferenceReport {
  const judge = newPropertyChecker(properties)
  const interner = newInterner(model)
  const seen = new Map<string, Node<S>>()
  const initial: Node<S> = { state: initialState(model), depth: 1, step: null, parent: null }
  let generated = 1
  let depth = 1

  function report(property?: string, last: Node<S> | null = null): ReferenceReport {
    const violation = property === undefined ? undefined : { property, steps: pathTo(last) }
    return { distinct: seen.size, generated, depth, violation }
  }

  seen.set(rowKey(interner.row(initial.state)), initial)
  const wrong = judge.ofState(initial.state)
  if (wrong !== null) return report(wrong.property)
  for (const node of seen.values()) {
    if (node.depth >= depthMax) continue
    const steps = enabledSteps(model, node.state)
    if (judge.isStuck(steps, node.state)) return report(judge.deadlock?.name, node)
    for (const step of steps) {
      generated += 1
      const reached = { state: take(node.state, step), depth: node.depth + 1, step, parent: node }
      const key = rowKey(interner.row(reached.state))
      const isNew = !seen.has(key)
      if (isNew) {
        seen.set(key, reached)
        depth = reached.depth
      }
      const broken = judge.ofStep(node.state, reached.state, step)
      if (broken !== null) return report(broken.property, reached)
    }
  }
  return report()
}

interface Node<S> {
  readonly state: S
  readonly depth: number
  readonly step: Step | null
  readonly parent: Node<S> | null
}

function pathTo<S>(last: Node<S> | null): Step[] {
  const steps: Step[] = []
  for (let node = last; node !== null; node = node.parent)
    if (node.step !== null) steps.unshift({ action: node.step.action, choice: node.step.choice })
  return steps
}
