/** Tasks by a whole number. The highest rank comes first, and within one rank the newest task. */
export interface Agenda<T> {
  add(rank: number, task: T): void
  next(): T | undefined
}

export function newAgenda<T>(): Agenda<T> {
  const stacks = new Map<number, T[]>()
  let highest = Number.NEGATIVE_INFINITY
  return {
    add(rank, task) {
      const stack = stacks.get(rank)
      if (stack === undefined) stacks.set(rank, [task])
      else stack.push(task)
      highest = Math.max(highest, rank)
    },
    next() {
      if (stacks.size === 0) return undefined
      while (!stacks.has(highest)) highest -= 1
      const stack = stacks.get(highest)
      if (stack?.length === 1) stacks.delete(highest)
      return stack?.pop()
    },
  }
}
