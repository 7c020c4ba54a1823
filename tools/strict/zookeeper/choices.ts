// Turns the generated arguments of a command into paths and writes. An argument `place` is an index into the paths that
// suit the command in the current tree, so a call still makes sense after shrinking has removed earlier ones.

import * as fc from "fast-check"
import { listChildren, parentOf } from "../../../src/model/zookeeper/data/tree.ts"
import type { DataTree } from "../../../src/model/zookeeper/state.ts"
import { oneOf } from "../core/feature.ts"
import type { StrictWritePart } from "./operations.ts"
import { newValue, type StrictZooKeeperState } from "./state.ts"

/** "/ab" begins like "/a", and is no child of it. */
const usualPaths = ["/a", "/ab", "/a/x", "/a/y", "/a/x/z"] as const

/** Chooses among the paths that suit a request. */
export const anyPlace = fc.nat(5)

export const rarely = oneOf<boolean>(false, false, false, true)

export const anyRead = oneOf("get", "exists", "children")

const pick = (paths: readonly string[], place: number): string => paths[place % paths.length] ?? "/a"

/** A node that may exist or not, as may its parent. */
export const pickAnyPath = (place: number): string => pick(usualPaths, place)

/** A node that exists. The root comes last. */
export const pickExistingPath = ({ nodes }: DataTree, place: number): string =>
  pick([...Object.keys(nodes).filter((path) => path !== "/"), "/"], place)

export const childOf = (parent: string, name: string): string => `${parent === "/" ? "" : parent}/${name}`

/** A path on which a write succeeds, if there is one. */
export function pickValidPath(tree: DataTree, f: StrictWritePart["f"], place: number): string {
  const { nodes } = tree
  if (f === "create")
    return pick(
      usualPaths.filter((path) => !nodes[path] && nodes[parentOf(path)]?.ephemeralOwner === null),
      place,
    )
  if (f !== "delete") return pickExistingPath(tree, place)
  return pick(
    Object.keys(nodes).filter((path) => path !== "/" && listChildren(tree, path).length === 0),
    place,
  )
}

export const createPart = (state: StrictZooKeeperState, f: StrictWritePart["f"], path: string): StrictWritePart =>
  f === "create" || f === "set" ? { f, path, value: newValue(state) } : { f, path }

/**
 * Makes a write conditional on the version of its node plus `offset`, so any other offset than 0 is a wrong version. ZooKeeper
 * takes -1 for any version, so 1 replaces it.
 */
export function withVersion({ nodes }: DataTree, part: StrictWritePart, offset: number): StrictWritePart {
  const version = (nodes[part.path]?.version ?? 0) + offset
  return { ...part, version: version < 0 ? 1 : version }
}
