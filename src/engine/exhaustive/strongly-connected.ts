import { IntList } from "../memo/int-list.ts"

/** Finds the strongly connected components (SCCs) of a graph. Each is found after all components that can be reached from it. */
export interface SccFinder {
  /** Finds the components that can be reached from a state. Returns false where `mayGoOn` stopped it. */
  visit(root: number): boolean
}

/**
 * Tarjan's algorithm (1972) without recursion. `successors` is called once for each state.
 */
export function newSccFinder(
  successors: (state: number) => readonly number[],
  onComponent: (states: readonly number[]) => void,
  mayGoOn: () => boolean = () => true,
): SccFinder {
  /**
   * By state: when it was first visited, or 0. `lowLink` is the earliest such time among the open states that it
   * reaches.
   */
  const order = new IntList()
  const lowLink = new IntList()
  const stack: number[] = []
  const path: { readonly state: number; readonly successors: readonly number[]; at: number }[] = []
  let clock = 0

  function enter(state: number): void {
    while (order.length <= state) {
      order.add(0)
      lowLink.add(0)
    }
    clock += 1
    order.all[state] = clock
    lowLink.all[state] = clock
    stack.push(state)
    path.push({ state, successors: successors(state), at: 0 })
  }

  const lower = (state: number, to: number): void => {
    if (to < (lowLink.all[state] as number)) lowLink.all[state] = to
  }

  function leave(state: number): void {
    if (lowLink.all[state] !== order.all[state]) return
    const component = stack.splice(stack.lastIndexOf(state))
    onComponent(component)
    for (const member of component) lowLink.all[member] = closed
  }

  function visit(root: number): boolean {
    if (root < order.length && order.all[root] !== 0) return true
    enter(root)
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      if (!mayGoOn()) return false
      const next = top.successors[top.at]
      top.at += 1
      if (next === undefined) {
        path.pop()
        const above = path.at(-1)
        const reached = lowLink.all[top.state] as number
        leave(top.state)
        if (above !== undefined && lowLink.all[top.state] !== closed) lower(above.state, reached)
      } else if (next >= order.length || order.all[next] === 0) enter(next)
      else if (lowLink.all[next] !== closed) lower(top.state, order.all[next] as number)
    }
    return true
  }

  return { visit }
}

/** Marks a state whose component is complete. */
const closed = 2 ** 31 - 1
