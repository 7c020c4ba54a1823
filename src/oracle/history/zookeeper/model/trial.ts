// ZooKeeper's rules for create, set, delete and check, in the reference model. A trial runs the writes of one request
// without changing the state. It collects what they need of the tree (`preconditions`), and what they would make of it
// (`makes`). For example, creating /a/b needs /a to exist and not be ephemeral, and /a/b not to exist. changes.ts then
// checks the preconditions and applies the result.
//
// A node's `dates` name the changes whose zxids its stat shows, and a change has the `id` of its request. `numberedIn`
// is the change that created the parent of a sequential node. With `countsChildren`, the history shows `cversion`,
// `numChildren` or `pzxid`, so creating or deleting a node also changes its parent.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { meets, type NodeFacts, type NodePrecondition } from "./facts.ts"
import { parseSequenceNumber, placeholderName } from "./numbered-names.ts"
import type { VisibleTreeResponse, VisibleTreeWrite } from "./operations.ts"
import {
  childrenOf,
  clientOf,
  isChild,
  type NodeVersion,
  newestOf,
  nodeAt,
  sessionOf,
  type VisibleRequest,
  type VisibleZooKeeper,
} from "./state.ts"

/** What a write needs, and what it makes of nodes. */
export interface TreeWriteEffect {
  readonly preconditions: readonly NodePrecondition[]
  readonly makes: Readonly<Record<ZnodePath, NodeFacts>>
  readonly events: Readonly<Record<ZnodePath, NodeVersion["events"]>>
  /** For each part, its node just after it. */
  readonly results: readonly NodeFacts[]
}

/** The writes of one request, tried one after another. Each sees what those before it have made. */
export interface TreeWriteTrial extends TreeWriteEffect {
  /** Tries a write. Returns whether it can succeed. */
  writes(write: VisibleTreeWrite, response: VisibleTreeResponse | undefined): boolean
  /** What a precondition asks of the nodes before the trial: nothing where the trial has met it, undefined where it cannot be met. */
  needed(precondition: NodePrecondition): readonly NodePrecondition[] | undefined
  childrenOf(path: ZnodePath): readonly ZnodePath[]
  /** Whether ZooKeeper has chosen the name of a node. */
  isNumbered(path: ZnodePath): boolean
  endsSession(): TreeWriteEffect
}

export function newTrial(state: VisibleZooKeeper, { id, session, client }: VisibleRequest): TreeWriteTrial {
  const preconditions: NodePrecondition[] = []
  const makes: Record<ZnodePath, NodeFacts> = {}
  const events: Record<ZnodePath, NodeVersion["events"]> = {}
  const results: NodeFacts[] = []
  /** By parent, the number of the last sequential node of the trial. */
  const numbers = new Map<ZnodePath, number>()
  const factsOf = (path: ZnodePath): NodeFacts => makes[path] ?? newestOf(nodeAt(state, path)).facts
  const children = (path: ZnodePath): readonly ZnodePath[] => [
    ...new Set([...childrenOf(state, path), ...Object.keys(makes).filter((made) => isChild(made, path))]),
  ]

  function needed(precondition: NodePrecondition): readonly NodePrecondition[] | undefined {
    const made = makes[precondition.path]
    if (made === undefined) return [precondition]
    return meets(made, precondition) === "no" ? undefined : []
  }

  function requires(path: ZnodePath, facts: NodeFacts): boolean {
    const added = needed({ path, facts })
    preconditions.push(...(added ?? []))
    return added !== undefined
  }

  function happens(path: ZnodePath, event: NodeVersion["events"][number], facts: NodeFacts): void {
    makes[path] = facts
    events[path] = [...(events[path] ?? []), event]
    if (event === "NodeDataChanged" || !state.rules.countsChildren) return
    const parent = parentOf(path)
    requires(parent, { exists: true })
    const { pzxid: _, cversion, numChildren, ...kept } = factsOf(parent)
    makes[parent] = {
      ...kept,
      exists: true,
      dates: { ...kept.dates, pzxid: id },
      ...(cversion !== undefined && { cversion: cversion + 1 }),
      ...(numChildren !== undefined && { numChildren: numChildren + (event === "NodeCreated" ? 1 : -1) }),
    }
  }

  /** Whether a node that was just written can be as the response shows it. */
  function shows(path: ZnodePath, { node }: VisibleTreeResponse): boolean {
    const facts = { ...factsOf(path), ...node }
    const isPossible = meets(factsOf(path), { facts }) !== "no"
    makes[path] = facts
    results.push(facts)
    return isPossible
  }

  function isNextNumber(name: ZnodePath): boolean {
    const number = parseSequenceNumber(name) ?? -1
    const last = numbers.get(parentOf(name)) ?? -1
    numbers.set(parentOf(name), number)
    return number > last
  }

  function creates(
    { path, value, ephemeral = false, sequential }: VisibleTreeWrite & { f: "create" },
    response: VisibleTreeResponse,
  ): boolean {
    const name = sequential ? (response.path ?? placeholderName(path, id, results.length)) : path
    const parent = parentOf(name)
    if (sequential && response.path !== undefined && !(name.slice(0, -10) === path && isNextNumber(name))) return false
    if (!requires(parent, { exists: true, ephemeral: false }) || !requires(name, { exists: false })) return false
    const sender = clientOf(state, client)
    const isCurrent = sessionOf(client, sender) === session
    // The end of the session would have taken the node with it.
    if (ephemeral && isCurrent && sender.end !== undefined) return false
    const owner = isCurrent ? sender.sessionName?.id : undefined
    // A new node counts its own sequential children from the start.
    numbers.delete(name)
    happens(name, "NodeCreated", {
      exists: true,
      version: 0,
      ephemeral,
      dates: { czxid: id, mzxid: id, pzxid: id },
      ...(state.rules.countsChildren && { cversion: 0, numChildren: 0 }),
      ...(value !== undefined && { value }),
      ...(ephemeral && { session, ...(owner !== undefined && { owner }) }),
      ...(sequential && { numberedIn: factsOf(parent).dates?.czxid ?? 0 }),
    })
    return shows(name, response)
  }

  function sets(
    { path, value, version = -1 }: VisibleTreeWrite & { f: "set" },
    response: VisibleTreeResponse,
  ): boolean {
    const shown = response.node?.version
    const before = shown === undefined ? version : shown - 1
    if (shown === 0 || (version !== -1 && version !== before) || !finds(path, before)) return false
    const { value: _, mzxid: __, version: known, ...kept } = factsOf(path)
    const last = before === -1 ? known : before
    happens(path, "NodeDataChanged", {
      ...kept,
      exists: true,
      dates: { ...kept.dates, mzxid: id },
      ...(value !== undefined && { value }),
      ...(last !== undefined && { version: last + 1 }),
    })
    return shows(path, response)
  }

  const finds = (path: ZnodePath, version = -1): boolean =>
    requires(path, { exists: true, ...(version !== -1 && { version }) })

  function deletes(path: ZnodePath, version?: number): boolean {
    if (!finds(path, version) || !children(path).every((child) => requires(child, { exists: false }))) return false
    happens(path, "NodeDeleted", { exists: false })
    return true
  }

  return {
    preconditions,
    makes,
    events,
    results,
    needed,
    childrenOf: children,
    isNumbered: (path) => factsOf(path).numberedIn !== undefined,
    writes(write, response = {}) {
      if (write.f === "create") return creates(write, response)
      if (write.f === "set") return sets(write, response)
      results.push({})
      return (write.f === "delete" ? deletes : finds)(write.path, write.version)
    },
    endsSession() {
      for (const path of state.nodes.paths)
        if (factsOf(path).session === session && finds(path)) happens(path, "NodeDeleted", { exists: false })
      return { preconditions, makes, events, results }
    },
  }
}
