import { type AlwaysNext, alwaysNext, type Sometimes } from "../../engine/index.ts"

/**
 * Turns a goal into the property that it is never reached, so that a shortest counterexample is a shortest path to it.
 * `broken` returns the details of a violation, here an empty object, or null if the property holds.
 */
export const goalToProperty = ({ name, says, cites = [], reached }: Sometimes<object>): AlwaysNext<object> =>
  alwaysNext({ name, says, cites, broken: (...step) => (reached(...step) ? {} : null) })
