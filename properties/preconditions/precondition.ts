import type { Property } from "../../src/engine/index.ts"
import type { Rules } from "../../src/model/rules.ts"

/** A property or goal is checked by default only if the configuration meets this condition. */
export interface Precondition<Config> {
  /** Completes "It needs …". */
  readonly description: string
  isMet(config: Config): boolean
}

/** Preconditions by the name of their property. A property without one is checked in every configuration. */
export type Preconditions<Config> = Readonly<Record<string, Precondition<Config>>>

export const definePrecondition = <Config>(
  description: string,
  isMet: (config: Config) => boolean,
): Precondition<Config> => ({ description, isMet })

interface SplitProperties<Config, S> {
  properties(config: Config, rules?: Rules): readonly Property<S>[]
  unpromised(config: Config, rules?: Rules): readonly Property<S>[]
  needOf(property: string): string | undefined
}

/** Divides the properties of a system: `check` includes those whose precondition is met, and the others only on request. */
export function splitByPreconditions<Config, S extends object>(
  all: (config: Config, rules: Rules) => readonly Property<S>[],
  preconditions: Preconditions<Config>,
): SplitProperties<Config, S> {
  function select(isMet: boolean, given: Config, rules: Rules = {}): readonly Property<S>[] {
    // Preconditions cache by object identity, and the caller may have changed its object since the last call.
    const config = { ...given }
    return all(given, rules).filter(({ name }) => (preconditions[name]?.isMet(config) ?? true) === isMet)
  }
  return {
    properties: (config, rules) => select(true, config, rules),
    unpromised: (config, rules) => select(false, config, rules),
    needOf: (name) => preconditions[name]?.description,
  }
}
