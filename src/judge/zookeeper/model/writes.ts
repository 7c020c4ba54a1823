import { parentOf } from "../../../model/zookeeper/data/tree.ts"
import type { Path } from "../../../model/zookeeper/state.ts"
import { type Facts, meets, type Need } from "./facts.ts"
import { unnamed } from "./numbered-names.ts"
import { type Answer, type Shown, type TreeError, type Write, writesOf } from "./operations.ts"
import { childrenOf, isChild, nodeAt, type Request, type VisibleZooKeeper } from "./state.ts"

/** What a write needs, and what it makes of nodes. */
export interface Effect {
  readonly needs: readonly Need[]
  readonly makes: Readonly<Record<Path, Facts>>
  /** The nodes that it creates or deletes. */
  readonly turns: ReadonlySet<Path>
}

type Sent = Pick<Request, "id" | "operation" | "session">

/** What a write does that succeeds, if it can. The parts of a multi see what those before them have made. */
export function effectOf(
  state: VisibleZooKeeper,
  { id, operation, session }: Sent,
  answer: Answer = {},
): Effect | undefined {
  const trial = newTrial(state, session, id)
  if (operation.f === "close" || operation.f === "expire") return trial.endsSession()
  const results = operation.f === "multi" ? (answer.results ?? []) : [answer]
  return writesOf(operation).every((write, index) => trial.writes(write, results[index])) ? trial : undefined
}

/** All reasons for which a write can be refused with an error, each as what must have held. */
export function* refusalsOf(
  state: VisibleZooKeeper,
  { id, operation, session }: Sent,
  { error, index }: Answer,
): Iterable<readonly Need[]> {
  if (error === undefined || error === "other") {
    yield []
    return
  }
  for (const [at, write] of writesOf(operation).entries()) {
    if (index !== undefined && index !== at) continue
    const trial = newTrial(state, session, id)
    if (
      !writesOf(operation)
        .slice(0, at)
        .every((earlier) => trial.writes(earlier, undefined))
    )
      continue
    for (const needs of reasons(state, trial, write, error)) if (needs !== undefined) yield [...trial.needs, ...needs]
  }
}

function* reasons(
  state: VisibleZooKeeper,
  trial: Trial,
  write: Write,
  error: TreeError,
): Iterable<readonly Need[] | undefined> {
  const { path } = write
  if (write.f === "create") {
    const parent = parentOf(path)
    if (error === "NoNode") yield trial.needed({ path: parent, facts: { exists: false } })
    if (error === "NodeExists" && !write.sequential) yield trial.needed({ path, facts: { exists: true } })
    if (error === "NoChildrenForEphemerals")
      yield trial.needed({ path: parent, facts: { exists: true, ephemeral: true } })
    return
  }
  const { version = -1 } = write
  if (error === "NoNode") yield trial.needed({ path, facts: { exists: false } })
  if (error === "BadVersion" && version !== -1)
    yield trial.needed({ path, facts: { exists: true }, notVersion: version })
  if (error !== "NotEmpty" || write.f !== "delete") return
  const node = trial.needed({ path, facts: { exists: true, ...(version !== -1 && { version }) } })
  if (node === undefined) return
  for (const child of childrenOf(state, path)) {
    const found = trial.needed({ path: child, facts: { exists: true } })
    if (found !== undefined) yield [...node, ...found]
  }
  if (state.others.exists === undefined) yield node
}

interface Trial extends Effect {
  /** Tries a write. Returns whether it can succeed. */
  writes(write: Write, answer: Answer | undefined): boolean
  /** What a need asks of the nodes before the trial: nothing where the trial has met it, undefined where it cannot be met. */
  needed(need: Need): readonly Need[] | undefined
  endsSession(): Effect
}

function newTrial(state: VisibleZooKeeper, session: string, id: number): Trial {
  const needs: Need[] = []
  const makes: Record<Path, Facts> = {}
  const turns = new Set<Path>()
  const factsOf = (path: Path): Facts => makes[path] ?? nodeAt(state, path).versions.at(-1)?.facts ?? {}

  function needed(need: Need): readonly Need[] | undefined {
    const made = makes[need.path]
    if (made === undefined) return [need]
    return meets(made, need) === "no" ? undefined : []
  }

  function requires(path: Path, facts: Facts): boolean {
    const added = needed({ path, facts })
    needs.push(...(added ?? []))
    return added !== undefined
  }

  function creates({ path, value, ephemeral = false, sequential }: Write & { f: "create" }, answer: Answer): boolean {
    const name = sequential ? (answer.path ?? unnamed(path, id)) : path
    if (!name.startsWith(path) || (answer.node?.version ?? 0) !== 0) return false
    if (!requires(parentOf(name), { exists: true, ephemeral: false }) || !requires(name, { exists: false }))
      return false
    turns.add(name)
    const owner = ephemeral ? { ephemeral, session } : { ephemeral }
    makes[name] = {
      exists: true,
      ...(value !== undefined && { value }),
      version: 0,
      ...owner,
      ...(sequential && answer.path !== undefined && { numberedBy: id }),
      ...zxidsOf(answer.node),
    }
    return true
  }

  function sets({ path, value, version = -1 }: Write & { f: "set" }, { node: shown }: Answer): boolean {
    const before = shown?.version === undefined ? version : shown.version - 1
    if (shown?.version === 0 || (version !== -1 && version !== before)) return false
    if (!requires(path, { exists: true, ...(before !== -1 && { version: before }) })) return false
    const { value: _, mzxid: __, version: known, ...kept } = factsOf(path)
    const last = before === -1 ? known : before
    makes[path] = {
      ...kept,
      exists: true,
      ...(value !== undefined && { value }),
      ...(last !== undefined && { version: last + 1 }),
      ...zxidsOf(shown),
    }
    return true
  }

  function finds({ path, version = -1 }: Write & { f: "delete" | "check" }): boolean {
    return requires(path, { exists: true, ...(version !== -1 && { version }) })
  }

  function deletes(write: Write & { f: "delete" | "check" }): boolean {
    const { path } = write
    const children = new Set([...childrenOf(state, path), ...Object.keys(makes).filter((made) => isChild(made, path))])
    if (!finds(write) || ![...children].every((child) => requires(child, { exists: false }))) return false
    makes[path] = { exists: false }
    turns.add(path)
    return true
  }

  return {
    needs,
    makes,
    turns,
    needed,
    writes: (write, answer = {}) =>
      write.f === "create"
        ? creates(write, answer)
        : write.f === "set"
          ? sets(write, answer)
          : write.f === "delete"
            ? deletes(write)
            : finds(write),
    endsSession() {
      for (const [index, path] of state.nodes.paths.entries())
        if (state.nodes.items[index]?.versions.at(-1)?.facts.session === session) {
          requires(path, { exists: true })
          makes[path] = { exists: false }
          turns.add(path)
        }
      return { needs, makes, turns }
    },
  }
}

const zxidsOf = ({ czxid, mzxid }: Shown = {}): Facts => ({
  ...(czxid !== undefined && { czxid }),
  ...(mzxid !== undefined && { mzxid }),
})
