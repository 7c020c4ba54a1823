// The tree of nodes at the current position of the ZooKeeper search. A history may begin with an unknown tree, and need
// not record every field, so a field can be unknown. The first response that shows it decides it (`requires`), and
// later ones must agree. All changes go through the undo trail.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { NodeFacts, NodePrecondition } from "../model/facts.ts"
import { childPath } from "../model/nodes.ts"
import { parseSequenceNumber } from "../model/numbered-names.ts"
import type { ObservedNodeFields } from "../model/operations.ts"
import { type ChildListing, nameOf, type OrderingSession } from "../steps/step.ts"
import { mix, type UndoTrail } from "./trail.ts"

/** What is known of a node at one place in the order. Undefined is unknown, until a response shows it. */
export type KnownNodeState = { readonly [F in keyof ObservedNodeFields | "exists"]-?: NodeFacts[F] | undefined } & {
  /** The session that created an ephemeral node. */
  readonly session: OrderingSession | undefined
  /** Whether each child that is not known to exist is absent. */
  readonly isListed: boolean
  /** Whether ZooKeeper has chosen its name. */
  readonly isNumbered: boolean
  /** The lowest number that its next sequential child can get. */
  readonly next: number
  /** The lowest `pzxid` that it can show. */
  readonly pzxidMin: number
}

export const unknown: KnownNodeState = {
  exists: undefined,
  value: undefined,
  version: undefined,
  czxid: undefined,
  mzxid: undefined,
  pzxid: undefined,
  cversion: undefined,
  numChildren: undefined,
  ephemeral: undefined,
  owner: undefined,
  session: undefined,
  isListed: false,
  isNumbered: false,
  next: 0,
  pzxidMin: 0,
}

export const absent: KnownNodeState = { ...unknown, exists: false }

export interface SearchTreeNode {
  readonly id: number
  readonly path: string
  readonly name: string
  /** The number at the end of its name. */
  readonly number: number | undefined
  readonly parent: SearchTreeNode | undefined
  /** All children that a step has mentioned, by name. */
  children: Map<string, SearchTreeNode> | undefined
  /** How many of them are known to exist. */
  count: number
  known: KnownNodeState
  hash: number
}

/** The tree before the first step. */
export interface InitialSearchTree {
  /** The nodes that exist. Without it, any may. */
  readonly nodes?: readonly string[] | undefined
  /** Whether the steps are about some nodes only. Then nothing ties a node to its parent or its children. */
  readonly isFlat?: boolean
}

/** The one tree that a search changes, and takes back. */
export interface SearchTree {
  readonly isFlat: boolean
  /** The last zxid, or the lowest that it can be. `learnedFacts` grows whenever a response shows something unknown. */
  readonly now: { zxid: number; learnedFacts: number }
  all(): Iterable<SearchTreeNode>
  nodeAt(path: string): SearchTreeNode
  exists(node: SearchTreeNode): boolean | undefined
  put(node: SearchTreeNode, known: KnownNodeState): void
  /** Whether a node can meet a precondition. If so, it does from now on. */
  requires(node: SearchTreeNode, precondition: Omit<NodePrecondition, "path">): boolean
  /** Whether a node can have exactly these children. If so, it does from now on. */
  requiresListing(listing: ChildListing): boolean
  /** Lifts `now.zxid` to at least this zxid. */
  raise(zxid: number): void
}

export function newTree(trail: UndoTrail, { nodes: first, isFlat = false }: InitialSearchTree): SearchTree {
  const nodes = new Map<string, SearchTreeNode>()
  const codes = new Map<unknown, number>()
  const now = { zxid: 0, learnedFacts: 0 }
  const before = first === undefined ? unknown : absent

  function nodeAt(path: string): SearchTreeNode {
    const known = nodes.get(path)
    if (known !== undefined) return known
    const parent = path === "/" ? undefined : nodeAt(parentOf(path))
    const node = {
      id: nodes.size,
      path,
      name: nameOf(path),
      number: parseSequenceNumber(path),
      parent,
      children: undefined,
      count: 0,
      known: before,
      hash: 0,
    }
    nodes.set(path, node)
    if (parent !== undefined) parent.children = (parent.children ?? new Map()).set(node.name, node)
    return node
  }

  const exists = ({ known, parent }: SearchTreeNode): boolean | undefined =>
    known.exists ?? (!isFlat && parent?.known.isListed ? false : undefined)

  /** Each text or object gets a number in `codes`. An unknown field counts as -2, because -1 is a valid `cversion`. */
  function hashOf(known: KnownNodeState): number {
    let hash = 0
    for (const field in known) {
      const value = known[field as keyof KnownNodeState]
      const isPlain = typeof value === "number" || typeof value === "boolean" || value === undefined
      if (!isPlain && !codes.has(value)) codes.set(value, codes.size)
      hash = mix(hash, Number((isPlain ? value : codes.get(value)) ?? -2) | 0)
    }
    return hash
  }

  function put(node: SearchTreeNode, known: KnownNodeState): void {
    let more = 0
    if (known.exists === true) more += 1
    if (node.known.exists === true) more -= 1
    if (more !== 0 && node.parent !== undefined) trail.set(node.parent, "count", node.parent.count + more)
    if (node.hash !== 0) trail.toggle(node.id, node.hash)
    trail.set(node, "known", known)
    trail.set(node, "hash", hashOf(known))
    if (node.hash !== 0) trail.toggle(node.id, node.hash)
  }

  function learn(node: SearchTreeNode, known: KnownNodeState): void {
    put(node, known)
    now.learnedFacts += 1
    raise(Math.max(known.czxid ?? 0, known.mzxid ?? 0, known.pzxid ?? 0))
  }

  function raise(zxid: number): void {
    if (zxid > now.zxid) trail.set(now, "zxid", zxid)
  }

  function requires(node: SearchTreeNode, { facts, notVersion }: Omit<NodePrecondition, "path">): boolean {
    const { known } = node
    const isThere = exists(node)
    if (isThere === !facts.exists || (notVersion !== undefined && known.version === notVersion)) return false
    if (isThere === false) return true
    let isNew = false
    for (const field in facts) {
      const value = known[field as keyof KnownNodeState]
      if (value === undefined) isNew = true
      else if (value !== facts[field as keyof NodeFacts]) return false
    }
    if (!isNew) return true
    const { pzxid = known.pzxidMin, numChildren = node.count } = facts
    if (pzxid < known.pzxidMin || (!isFlat && numChildren < node.count)) return false
    learn(node, { ...known, ...(facts as ObservedNodeFields) })
    return true
  }

  function requiresListing({ path, names }: ChildListing): boolean {
    const parent = nodeAt(path)
    const { isListed, numChildren = names.length } = parent.known
    if (numChildren !== names.length || (isListed && parent.count !== names.length)) return false
    // The newest names are the last ones, and the likeliest to be wrong.
    for (let index = names.length - 1; index >= 0; index -= 1) {
      const name = names[index] as string
      const child = parent.children?.get(name) ?? nodeAt(childPath(path, name))
      if (name === names[index + 1]) return false
      if (child.known.exists !== true && !requires(child, { facts: { exists: true } })) return false
    }
    if (!isListed || parent.known.numChildren === undefined)
      learn(parent, { ...parent.known, isListed: true, numChildren })
    return parent.count === names.length
  }

  put(nodeAt("/"), { ...unknown, exists: true, ephemeral: false, isListed: first !== undefined })
  for (const path of first ?? []) if (path !== "/") put(nodeAt(path), { ...unknown, exists: true, isListed: true })
  return { isFlat, now, all: () => nodes.values(), nodeAt, exists, put, requires, requiresListing, raise }
}
