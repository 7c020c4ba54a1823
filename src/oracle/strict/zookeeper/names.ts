import { Matcher } from "../core/pattern.ts"
import type { Expected } from "./operations.ts"
import type { Done } from "./plan.ts"
import { nodeRules, sequenceRules } from "./rules/nodes.ts"
import type { State } from "./state.ts"

const digits = 10

const createsIn = (done: readonly Done[]): readonly Done[] => done.filter(({ f }) => f === "create")

/** The paths that the creates of a write must return. */
export function nameExpectations(state: State, done: readonly Done[]): readonly Expected[] {
  const creates = createsIn(done)
  const created = creates.map(({ path }) => path)
  if (creates.length === 0) return []
  if (!creates.some(({ sequential }) => sequential)) return [[nodeRules["create-returns-its-path"], { created }]]
  const fits = (paths: readonly string[]): boolean => namedAs(new Map(state.numbers), done, paths) !== undefined
  const says = `such as [${created.join(", ")}], with ten digits above all earlier numbers`
  return [
    [sequenceRules["sequence-numbers-rise"], { created: new Matcher<readonly string[]>(says, created, fits) }],
    [sequenceRules["sequence-numbers-count-creates"], { created }],
  ]
}

/** The parts with the paths that the server chose, or undefined if it may not choose them. Their numbers go into `numbers`. */
export function namedAs(
  numbers: Map<string, number>,
  done: readonly Done[],
  paths: readonly string[],
): readonly Done[] | undefined {
  const creates = createsIn(done)
  const fits = ({ path, sequential, parent }: Done, at: number): boolean => {
    const given = paths[at] ?? ""
    if (!sequential) return given === path
    const number = given.slice(-digits)
    const rises = /^\d+$/.test(number) && Number(number) > (numbers.get(parent) ?? -1)
    numbers.set(parent, Number(number))
    return rises && given.slice(0, -digits) === path.slice(0, -digits)
  }
  if (paths.length !== creates.length || !creates.every(fits)) return undefined
  return done.map((part) => ({ ...part, path: paths[creates.indexOf(part)] ?? part.path, sequential: false }))
}
