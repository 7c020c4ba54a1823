// Checks the paths that creates return. The server chooses the number of a sequential node, so the oracle requires only
// that it rises, reports another number than ZooKeeper's as a convention, and continues with the server's name.

import { FieldMatcher } from "../core/pattern.ts"
import type { TreeExpectation } from "./operations.ts"
import type { AppliedWritePart } from "./plan.ts"
import { nodeRules, sequenceRules } from "./rules/nodes.ts"
import type { StrictZooKeeperState } from "./state.ts"

const digits = 10

const createsIn = (done: readonly AppliedWritePart[]): readonly AppliedWritePart[] =>
  done.filter(({ f }) => f === "create")

/** The paths that the creates of a write must return. */
export function expectNames(
  state: StrictZooKeeperState,
  done: readonly AppliedWritePart[],
): readonly TreeExpectation[] {
  const creates = createsIn(done)
  const created = creates.map(({ path }) => path)
  if (creates.length === 0) return []
  if (!creates.some(({ sequential }) => sequential)) return [[nodeRules["create-returns-its-path"], { created }]]
  const fits = (paths: readonly string[]): boolean => applyNames(new Map(state.numbers), done, paths) !== undefined
  const description = `such as [${created.join(", ")}], with ten digits above all earlier numbers`
  return [
    [
      sequenceRules["sequence-numbers-rise"],
      { created: new FieldMatcher<readonly string[]>(description, created, fits) },
    ],
    [sequenceRules["sequence-numbers-count-creates"], { created }],
  ]
}

/**
 * The parts with the paths that the server chose, or undefined if it may not choose them. `numbers` has the last sequence number
 * of each parent, and is updated. The parts lose `sequential`, because their paths are complete.
 */
export function applyNames(
  numbers: Map<string, number>,
  done: readonly AppliedWritePart[],
  paths: readonly string[],
): readonly AppliedWritePart[] | undefined {
  const creates = createsIn(done)
  const fits = ({ path, sequential, parent }: AppliedWritePart, at: number): boolean => {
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
