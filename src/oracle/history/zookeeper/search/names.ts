// If the create of a sequential node had no response, the ZooKeeper search must guess the number in its name. This file
// lists the names worth trying: those that the history mentions, from the parent's next free number on.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import { childPath, firstNotBelow } from "../model/nodes.ts"
import { parseSequenceNumber } from "../model/numbered-names.ts"
import type { VisibleTreeWrite } from "../model/operations.ts"
import { pathsOf } from "../steps/preconditions.ts"
import type { OrderingStep } from "../steps/step.ts"
import type { SearchTree } from "./tree.ts"

/** Lists names that a sequential node can have: up to `most` of them, the likeliest first. */
export type SequentialNameFinder = (write: VisibleTreeWrite, most: number) => readonly string[]

/** A name matters only if some step mentions it. For all other names, the search tries one placeholder. */
export function newNameFinder(steps: readonly OrderingStep[], tree: SearchTree): SequentialNameFinder {
  let mentioned: ReadonlyMap<string, readonly string[]> | undefined
  return ({ f, path: start }, most) => {
    mentioned ??= groupNumberedPaths(steps)
    const all = mentioned.get(start) ?? []
    const next = f === "create" ? tree.nodeAt(parentOf(start)).known.next : 0
    const lowest = `${start}${String(next).padStart(10, "0")}`
    const from = firstNotBelow(all, lowest)
    return all.slice(from, from + most)
  }
}

/** The paths that end with a number, sorted, by what comes before the number. */
function groupNumberedPaths(steps: readonly OrderingStep[]): ReadonlyMap<string, readonly string[]> {
  const paths = new Set<string>()
  const listed = new Map<string, Set<string>>()
  for (const step of steps) {
    for (const path of pathsOf(step)) paths.add(path).add(parentOf(path))
    if (step.listing === undefined) continue
    const names = listed.get(step.listing.path) ?? new Set()
    listed.set(step.listing.path, names)
    for (const name of step.listing.names) names.add(name)
  }
  for (const [path, names] of listed) for (const name of names) paths.add(childPath(path, name))
  const found = new Map<string, string[]>()
  for (const path of [...paths].filter((one) => parseSequenceNumber(one) !== undefined).sort()) {
    const all = found.get(path.slice(0, -10)) ?? []
    found.set(path.slice(0, -10), all)
    all.push(path)
  }
  return found
}
