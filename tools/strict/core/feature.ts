// The structure of a strict oracle: a model has features, a feature has rules and commands, and a command is a
// generator of requests with their expected responses. ../README.md has an example.

import * as fc from "fast-check"
import type { ExchangeSteps } from "./exchange.ts"
import type { StrictRule } from "./rule.ts"

type Argument = string | number | boolean

/** A command of a run, as it is generated, shrunk and saved. */
export interface CommandCall {
  readonly command: string
  /** Chooses the API versions of its requests. 0 is the newest that both sides know, 1 the one before, and so on, in a circle. */
  readonly age: number
  readonly [name: string]: Argument
}

/** What it takes to generate and shrink the calls of a command. */
export interface CommandGenerator {
  /** How often it is generated, relative to the other commands of a run. */
  readonly weight: number
  readonly takes: { readonly [name: string]: fc.Arbitrary<Argument> }
}

/** Something that a client does, in one request or in a few. */
export interface StrictCommand<State> extends CommandGenerator {
  perform(state: State, call: CommandCall): ExchangeSteps
}

/**
 * Arguments are relative, as "two before the end" is, so that any part of a run is a run too. A command that makes no sense in
 * a state does nothing. It changes the state only after a response, because a server may not offer the request.
 */
export function command<State, Arguments extends { readonly [name: string]: Argument }>(
  weight: number,
  takes: { readonly [name in keyof Arguments]: fc.Arbitrary<Arguments[name]> },
  run: (state: State, given: Arguments) => ExchangeSteps,
): StrictCommand<State> {
  return { weight, takes, perform: (state, call) => run(state, call as unknown as Arguments) }
}

/** One of some values. Shrinking tries the first. */
export const oneOf = <const Value extends Argument>(...values: readonly Value[]): fc.Arbitrary<Value> =>
  fc.constantFrom(...values)

/** A row of the report. Its runs mix its own commands with a few that give them something to work on. */
export interface StrictFeature<State, Offer> {
  readonly name: string
  readonly rules: Readonly<Record<string, StrictRule>>
  readonly commands: Readonly<Record<string, StrictCommand<State>>>
  /** Names of commands of other features. */
  readonly uses?: readonly string[]
  /** What the server would have to offer, in a few words, if it does not. */
  lacks?(offer: Offer): string | undefined
}

/** Says what each response of a healthy server must be. `Offer` is what a server says about itself before the first run. */
export interface StrictModel<State = unknown, Offer = unknown> {
  /** "Kafka" */
  readonly title: string
  readonly features: readonly StrictFeature<State, Offer>[]
  /** Begins a run, and returns its state. */
  begin(offer: Offer): ExchangeSteps<State>
}

export function collectCommands<State>(
  features: readonly Pick<StrictFeature<State, never>, "commands">[],
): ReadonlyMap<string, StrictCommand<State>> {
  return new Map(features.flatMap(({ commands }) => Object.entries(commands)))
}
