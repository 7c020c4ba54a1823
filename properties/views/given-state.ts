import { isObject } from "../../src/engine/data.ts"
import { QuorateError } from "../../src/support/errors.ts"

/** What a reader takes: a state, or a simulation, which has one. */
export type StateOrSimulation<S> = S | { readonly state: S }

/** The state itself. Test runners do not check types, so anything else gets an error that names the reader. */
export function unwrapState<S extends object>(caller: string, given: StateOrSimulation<S>): S {
  const state: unknown = isObject(given) && "state" in given ? given.state : given
  if (isObject(state) && ["brokers", "servers", "budgets"].some((key) => key in state)) return state as S
  throw new QuorateError("USAGE", `${caller}: expected a state or a simulation, found ${describe(state)}`)
}

function describe(value: unknown): string {
  if (!isObject(value)) return typeof value === "string" ? JSON.stringify(value) : String(value)
  if ("model" in value) return "a setup or a scenario. Use simulate(setup), or the state that a property gets"
  return Array.isArray(value) ? "a list" : "another object"
}
