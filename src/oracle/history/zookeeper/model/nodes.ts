// An immutable map from paths to nodes, for the state of the reference model. It is sorted, so children are adjacent.

import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import type { VisibleNode } from "./state.ts"

/**
 * Nodes by path, sorted. Nearly every line of a history changes one of them, and copies of arrays take far less time than copies
 * of large records.
 */
export interface VisibleNodes {
  readonly paths: readonly ZnodePath[]
  readonly items: readonly VisibleNode[]
}

export function createNodes(all: Readonly<Record<ZnodePath, VisibleNode>>): VisibleNodes {
  const paths = Object.keys(all).sort()
  return { paths, items: paths.map((path) => all[path] as VisibleNode) }
}

/** The first index in a sorted list whose path does not come before this one. */
export function firstNotBelow(paths: readonly ZnodePath[], path: ZnodePath): number {
  let from = 0
  let to = paths.length
  while (from < to) {
    const middle = (from + to) >> 1
    if ((paths[middle] as ZnodePath) < path) from = middle + 1
    else to = middle
  }
  return from
}

export function nodeIn(nodes: VisibleNodes, path: ZnodePath): VisibleNode | undefined {
  const index = firstNotBelow(nodes.paths, path)
  return nodes.paths[index] === path ? nodes.items[index] : undefined
}

/** The nodes with some of them replaced or added. */
export function withNodes(nodes: VisibleNodes, changed: Readonly<Record<ZnodePath, VisibleNode>>): VisibleNodes {
  let { paths, items } = nodes
  for (const path in changed) {
    const node = changed[path] as VisibleNode
    const index = firstNotBelow(paths, path)
    if (paths[index] !== path) {
      paths = paths.toSpliced(index, 0, path)
      items = items.toSpliced(index, 0, node)
    } else if (items[index] !== node) items = items.with(index, node)
  }
  return items === nodes.items ? nodes : { paths, items }
}

export function withoutNode(nodes: VisibleNodes, path: ZnodePath): VisibleNodes {
  const index = firstNotBelow(nodes.paths, path)
  if (nodes.paths[index] !== path) return nodes
  return { paths: nodes.paths.toSpliced(index, 1), items: nodes.items.toSpliced(index, 1) }
}

/** The paths that begin like this. */
export function pathsFrom(nodes: VisibleNodes, start: string): readonly ZnodePath[] {
  const found: ZnodePath[] = []
  for (let index = firstNotBelow(nodes.paths, start); nodes.paths[index]?.startsWith(start) === true; index += 1)
    found.push(nodes.paths[index] as ZnodePath)
  return found
}

export const childPath = (parent: string, name: string): string => (parent === "/" ? `/${name}` : `${parent}/${name}`)
