import type { HasBug } from "./flaws.ts"

export const codes = {
  apiError: -100,
  noNode: -101,
  badVersion: -103,
  belowEphemeral: -108,
  exists: -110,
  notEmpty: -111,
  badArguments: -8,
}

export class Refusal extends Error {
  readonly code: number

  constructor(code: number) {
    super(`error ${code}`)
    this.code = code
  }
}

export const events = { created: 1, deleted: 2, changed: 3, children: 4 }

type Counters = "czxid" | "mzxid" | "pzxid" | "ctime" | "mtime" | "version" | "creates" | "deletes"

export interface Node extends Readonly<Record<Counters, number>> {
  readonly data: Buffer | null
  readonly firstData: Buffer | null
  readonly creator: bigint
  readonly isEphemeral: boolean
}

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf("/")) || "/"

/** The nodes of the fake. A write that is rejected throws a `Refusal`, and changes nothing. */
export class Tree {
  nodes = new Map<string, Node>()
  zxid = 1
  /** The changes whose watches have not fired yet. */
  changes: (readonly [event: number, path: string])[] = []
  readonly #has: HasBug

  constructor(has: HasBug, paths: readonly string[]) {
    this.#has = has
    for (const path of ["/", "/zookeeper", ...paths]) this.nodes.set(path, this.#newNode(null, 0n, false))
  }

  /** The clock ticks once for each zxid. */
  get #time(): number {
    return 1_700_000_000_000 + this.zxid
  }

  get(path: string, version = -1): Node {
    const node = this.nodes.get(path)
    if (node === undefined) throw new Refusal(codes.noNode)
    if (version !== -1 && version !== node.version && !this.#has("ignores versions"))
      throw new Refusal(codes.badVersion)
    return node
  }

  below(path: string): readonly string[] {
    return [...this.nodes.keys()].filter((other) => other !== "/" && other.startsWith(path === "/" ? path : `${path}/`))
  }

  children(path: string): readonly string[] {
    return this.below(path).filter((other) => parentOf(other) === path)
  }

  create(wanted: string, data: Buffer | null, flags: number, session: bigint): string {
    const has = this.#has
    if (/\/\.?$|\p{Cc}/u.test(wanted) && !has("takes any name")) throw new Refusal(codes.badArguments)
    const parentPath = has("creates orphans") && !this.nodes.has(parentOf(wanted)) ? "/" : parentOf(wanted)
    const parent = this.get(parentPath)
    const path = flags & 2 ? wanted + String(this.#nextNumber(parentPath)).padStart(10, "0") : wanted
    if (this.nodes.has(path) && !has("overwrites at a create"))
      throw new Refusal(has("says APIError for NodeExists") ? codes.apiError : codes.exists)
    if (parent.isEphemeral && !has("creates below ephemeral nodes")) throw new Refusal(codes.belowEphemeral)
    const isLost = path !== wanted && has("loses the data of sequential nodes")
    this.nodes.set(path, this.#newNode(isLost ? Buffer.alloc(0) : data, session, (flags & 1) === 1))
    this.nodes.set(parentPath, { ...parent, creates: parent.creates + 1, pzxid: this.zxid })
    this.changes.push([events.created, path])
    if (!has("fires no child watch at a create")) this.changes.push([events.children, parentPath])
    return path
  }

  set(path: string, data: Buffer | null, version: number): void {
    const has = this.#has
    const node = this.get(path, has("reads version -1 as 0") ? Math.max(0, version) : version)
    this.nodes.set(path, {
      ...node,
      data: this.#stored(data),
      version: node.version + 1,
      czxid: has("moves czxid at a set") ? this.zxid : node.czxid,
      mzxid: has("keeps mzxid at a set") ? node.mzxid : this.zxid,
      ctime: has("moves ctime at a set") ? this.#time : node.ctime,
      mtime: has("keeps mtime at a set") ? node.mtime : this.#time,
    })
    if (!has("fires nothing at a set")) this.changes.push([events.changed, path])
    if (has("fires a child watch when a child is set")) this.changes.push([events.children, parentOf(path)])
  }

  delete(path: string, version = -1): void {
    const has = this.#has
    if (has("refuses every delete")) throw new Refusal(codes.apiError)
    if (!this.nodes.has(path) && has("confirms the delete of a missing node")) return
    this.get(path, version)
    const below = this.below(path)
    if (below.length > 0 && !has("deletes whole subtrees")) throw new Refusal(codes.notEmpty)
    for (const gone of [path, ...below]) this.nodes.delete(gone)
    const parent = this.get(parentOf(path))
    const pzxid = has("keeps pzxid at a delete") ? parent.pzxid : this.zxid
    this.nodes.set(parentOf(path), { ...parent, deletes: parent.deletes + 1, pzxid })
    this.changes.push([events.deleted, path], [events.children, parentOf(path)])
  }

  /** Deletes the ephemeral nodes of a session. */
  deleteOwned(session: bigint): void {
    const takesAll = this.#has("removes all nodes that a session created")
    for (const [path, { creator, isEphemeral }] of [...this.nodes].toReversed())
      if (creator === session && (isEphemeral || takesAll) && this.below(path).length === 0) this.delete(path)
  }

  #nextNumber(parent: string): number {
    const { creates, deletes } = this.get(parent)
    if (this.#has("numbers by the living children")) return creates - deletes
    return this.#has("numbers by cversion") ? creates + deletes : creates
  }

  #stored(data: Buffer | null): Buffer | null {
    if (data === null) return this.#has("stores null as empty") ? Buffer.alloc(0) : null
    return this.#has("cuts data at a zero byte") && data.includes(0) ? data.subarray(0, data.indexOf(0)) : data
  }

  #newNode(given: Buffer | null, creator: bigint, isEphemeral: boolean): Node {
    const zxid = this.zxid
    const time = this.#time
    const data = this.#stored(given)
    const counts = { version: Number(this.#has("begins versions at 1")), creates: 0, deletes: 0 }
    const stamps = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: time, mtime: time }
    return { data, firstData: data, creator, isEphemeral, ...counts, ...stamps }
  }
}
