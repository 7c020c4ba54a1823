// Searches Paxos breadth first without an engine, and prints its number of states: `plain-search BALLOTS`.
// It copies the state for each step, and remembers only the JSON of the states that it has seen.
import { insertSorted, paxos } from "./paxos.ts"

/** Several times faster than `structuredClone`, which would make this search too easy to beat. */
function copy<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value
  if (Array.isArray(value)) return value.map(copy) as T
  const result = {} as T
  for (const key in value as T) result[key] = copy(value[key])
  return result
}

const { model, properties } = paxos(Number(process.argv[2]), insertSorted)
const seen = new Set([JSON.stringify(model.initial)])
let level = [model.initial]
while (level.length > 0) {
  const nextLevel: typeof level = []
  for (const state of level) {
    for (const property of properties) if (property.broken(state)) throw new Error(`${property.name} is violated`)
    for (const action of model.actions)
      for (const choice of typeof action.choices === "function" ? action.choices(state) : action.choices) {
        if (!action.guard(state, choice)) continue
        const next = copy(state)
        action.effect(next, choice)
        const key = JSON.stringify(next)
        if (seen.has(key)) continue
        seen.add(key)
        nextLevel.push(next)
      }
  }
  level = nextLevel
}
console.log(seen.size)
