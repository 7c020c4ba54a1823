import { newIntList } from "../memo/int-list.ts"
import type { Edge } from "./fair-graph.ts"

/** Finds the strongly connected components (SCCs) of a graph. Each is found after all components that can be reached from it. */
export interface StrongParts {
  /** Finds the components that can be reached from a state. Returns false where `mayGoOn` stopped it. */
  visit(root: number): boolean
}

/**
 * Tarjan's algorithm (1972) without recursion. `edges` is called once for each state. `onComponent` gets the states of a
 * component and their edges.
 */
export function newStrongParts(
  edges: (index: number) => readonly Edge[],
  onPart: (states: readonly number[], edgesOf: (state: number) => readonly Edge[]) => void,
  mayGoOn: () => boolean = () => true,
): StrongParts {
  const order = newIntList()
  const least = newIntList()
  const open: number[] = []
  const path: { readonly state: number; readonly edges: readonly Edge[]; at: number }[] = []
  const edgesOfOpen = new Map<number, readonly Edge[]>()
  let clock = 0

  function enter(state: number): void {
    while (order.length <= state) {
      order.add(0)
      least.add(0)
    }
    clock += 1
    order.all[state] = clock
    least.all[state] = clock
    open.push(state)
    const found = edges(state)
    edgesOfOpen.set(state, found)
    path.push({ state, edges: found, at: 0 })
  }

  const lower = (state: number, to: number): void => {
    if (to < (least.all[state] as number)) least.all[state] = to
  }

  function leave(state: number): void {
    if (least.all[state] !== order.all[state]) return
    const part = open.splice(open.lastIndexOf(state))
    onPart(part, (member) => edgesOfOpen.get(member) ?? [])
    for (const member of part) {
      least.all[member] = closed
      edgesOfOpen.delete(member)
    }
  }

  function visit(root: number): boolean {
    if (root < order.length && order.all[root] !== 0) return true
    enter(root)
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      if (!mayGoOn()) return false
      const edge = top.edges[top.at]
      top.at += 1
      if (edge === undefined) {
        path.pop()
        const above = path.at(-1)
        const reached = least.all[top.state] as number
        leave(top.state)
        if (above !== undefined && least.all[top.state] !== closed) lower(above.state, reached)
      } else if (edge.to >= order.length || order.all[edge.to] === 0) enter(edge.to)
      else if (least.all[edge.to] !== closed) lower(top.state, order.all[edge.to] as number)
    }
    return true
  }

  return { visit }
}

/** Marks a state whose component is complete. */
const closed = 2 ** 31 - 1
