import { JuteReader, JuteWriter } from "../../../tools/wire/zookeeper/jute.ts"
import { opcodes } from "../../../tools/wire/zookeeper/operations.ts"
import type { HasBug } from "./flaws.ts"
import { parentOf, type Tree } from "./tree.ts"
import type { Watcher } from "./watcher.ts"
import { attempt, multi, nothing, readWrite, statOf, type WriteContext } from "./writes.ts"

/** What all connections share. */
export interface FakeServerState {
  readonly has: HasBug
  readonly tree: Tree
  /** Whether each session is open. */
  readonly sessions: Map<bigint, boolean>
  readonly watchers: Set<Watcher>
}

const writes: readonly number[] = [
  opcodes.create,
  opcodes.create2,
  opcodes.setData,
  opcodes.delete,
  opcodes.multi,
  opcodes.closeSession,
]

export const isWrite = (type: number): boolean => writes.includes(type)

/** Handles the requests of one connection. */
export class FakeClientConnection implements WriteContext {
  readonly has: HasBug
  readonly tree: Tree
  session = 0n
  readonly #world: FakeServerState
  readonly #watcher: Watcher
  readonly #cache = new Map<string, Buffer>()
  #seen = 0
  #copy: Pick<Tree, "nodes" | "zxid"> | undefined

  constructor(world: FakeServerState, watcher: Watcher) {
    this.has = world.has
    this.tree = world.tree
    this.#world = world
    this.#watcher = watcher
  }

  handshake(from: JuteReader): Buffer {
    const { has, sessions } = this.#world
    from.bytes(12) // the protocol, and the last zxid
    const timeout = from.int()
    const wanted = from.bigint()
    const given = from.text()
    const id = wanted || BigInt(sessions.size + 1)
    const password = `password ${id}`.padEnd(16)
    const isOpen = sessions.get(id) === true || has("resumes closed sessions")
    const mayResume = isOpen && (given === password || has("ignores the password")) && !has("resumes no session")
    if (wanted !== 0n && !mayResume) return new JuteWriter().int(0).int(0).long(0).text("").done()
    if (has("loses ephemeral nodes at a resume")) this.tree.deleteOwned(id)
    sessions.set(id, true)
    this.session = id
    return new JuteWriter().int(0).int(timeout).bigint(id).text(password).done()
  }

  /** With some flaws, a read sees an old copy of the tree. */
  answer(message: Buffer): Buffer {
    const { has, tree } = this
    const { nodes, zxid } = tree
    const type = message.readInt32BE(4)
    const isRefresh = has("reads from a copy that only a sync refreshes") ? type === opcodes.sync : isWrite(type)
    const copy = isRefresh || isWrite(type) ? undefined : this.#copy
    Object.assign(tree, copy)
    const answer = this.#answer(message)
    if (copy !== undefined) Object.assign(tree, { nodes, zxid })
    const hasCopy =
      has("reads from a copy that only a sync refreshes") || has("reads from a copy that only its writes refresh")
    if (hasCopy && isRefresh) this.#copy = { nodes: new Map(tree.nodes), zxid: tree.zxid }
    return answer
  }

  #answer(message: Buffer): Buffer {
    const { has, tree } = this
    const from = new JuteReader(message)
    const xid = from.int()
    const type = from.int()
    const isFree =
      type === opcodes.delete
        ? has("takes no zxid for a delete")
        : type === opcodes.closeSession && has("takes no zxid for a close")
    if (isWrite(type) && !isFree) tree.zxid += 1
    const result = attempt(() => (isWrite(type) ? this.#write(type, from) : this.#read(type, from)))
    if (isWrite(type) || type === opcodes.sync) this.#seen = tree.zxid
    for (const [event, path] of tree.changes.splice(0))
      for (const watcher of this.#world.watchers) watcher.notice(event, path)
    const to = new JuteWriter().int(xid).long(!isWrite(type) && has("answers reads with zxid 0") ? 0 : tree.zxid)
    return (typeof result === "number" ? to.int(result) : to.int(0).bytes(result)).done()
  }

  #write(type: number, from: JuteReader): Buffer {
    this.#cache.clear()
    if (type === opcodes.multi) return multi(this, from)
    if (type !== opcodes.closeSession) return readWrite(this, type, from)()
    this.#world.sessions.set(this.session, false)
    if (!this.has("keeps ephemeral nodes at a close")) this.tree.deleteOwned(this.session)
    if (this.has("fires nothing at a close")) this.tree.changes = []
    return nothing
  }

  #read(type: number, from: JuteReader): Buffer {
    if (type === opcodes.setWatches) this.#watcher.setWatches(from, this.tree)
    if (type === opcodes.setWatches || type === opcodes.ping) return nothing
    const path = from.text()
    if (type === opcodes.sync) return new JuteWriter().text(path).done()
    if (type === opcodes.exists) return this.#exists(path, from.bool())
    if (type === opcodes.getData) return this.#get(path, from.bool())
    if (type !== opcodes.addWatch) return this.#children(path, from.bool(), type === opcodes.getChildren2)
    this.#watcher[from.int() === 1 ? "recursive" : "persistent"].add(path)
    return new JuteWriter().int(0).done()
  }

  #exists(path: string, watch: boolean): Buffer {
    const isThere = this.tree.nodes.has(path)
    if (watch && (isThere || !this.has("sets no watch on a missing node"))) this.#watcher.data.add(path)
    return statOf(this, !isThere && this.has("looks only for the parent at an exists") ? parentOf(path) : path)
  }

  #get(path: string, watch: boolean): Buffer {
    const node = this.tree.get(path)
    if (watch) this.#watcher.data.add(path)
    const lags = this.#seen < this.tree.zxid && this.has("shows the first data to a session that lags")
    const data = lags ? node.firstData : node.data
    const fresh = (data === null ? new JuteWriter().int(-1) : new JuteWriter().buffer(data))
      .bytes(statOf(this, path))
      .done()
    if (this.has("keeps its cache at a sync") && !this.#cache.has(path)) this.#cache.set(path, fresh)
    return this.#cache.get(path) ?? fresh
  }

  #children(path: string, watch: boolean, hasStat: boolean): Buffer {
    const stat = statOf(this, path)
    if (watch) this.#watcher.children.add(path)
    if (path !== "/" && this.has("lists two billion children")) return new JuteWriter().int(2e9).done()
    const paths = this.has("lists grandchildren") ? this.tree.below(path) : this.tree.children(path)
    const names = paths.map((child) => child.slice(child.lastIndexOf("/") + 1))
    return new JuteWriter()
      .texts(names)
      .bytes(hasStat ? stat : nothing)
      .done()
  }
}
