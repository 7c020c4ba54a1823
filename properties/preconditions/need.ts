import type { Property } from "../../src/engine/index.ts"
import type { Rules } from "../../src/model/rules.ts"

/** What a configuration must have, so that a search checks a property or requires a goal. */
export interface Need<Config> {
  /** Completes "It needs …". */
  readonly says: string
  isMet(config: Config): boolean
}

/** Preconditions by the name of their property. A property without one is checked in every configuration. */
export type Needs<Config> = Readonly<Record<string, Need<Config>>>

export const need = <Config>(says: string, isMet: (config: Config) => boolean): Need<Config> => ({ says, isMet })

interface Divided<Config, S> {
  properties(config: Config, rules?: Rules): readonly Property<S>[]
  unpromised(config: Config, rules?: Rules): readonly Property<S>[]
  needOf(property: string): string | undefined
}

/** Divides the properties of a system: `check` includes those whose precondition is met, and the others only on request. */
export function byNeeds<Config, S extends object>(
  all: (config: Config, rules: Rules) => readonly Property<S>[],
  needs: Needs<Config>,
): Divided<Config, S> {
  function where(isMet: boolean, given: Config, rules: Rules = {}): readonly Property<S>[] {
    // Preconditions cache by object identity, and the caller may have changed its object since the last call.
    const config = { ...given }
    return all(given, rules).filter(({ name }) => (needs[name]?.isMet(config) ?? true) === isMet)
  }
  return {
    properties: (config, rules) => where(true, config, rules),
    unpromised: (config, rules) => where(false, config, rules),
    needOf: (name) => needs[name]?.says,
  }
}
