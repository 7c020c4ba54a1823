import { type JuteReader, JuteWriter } from "../../../tools/wire/zookeeper/jute.ts"
import { opcodes } from "../../../tools/wire/zookeeper/operations.ts"
import type { HasBug } from "./flaws.ts"
import { codes, parentOf, Refusal, type Tree } from "./tree.ts"

export interface WriteContext {
  readonly has: HasBug
  readonly tree: Tree
  readonly session: bigint
}

export const nothing: Buffer = Buffer.alloc(0)

export function statOf({ has, tree }: WriteContext, path: string): Buffer {
  const { czxid, mzxid, pzxid, ctime, mtime, version, creates, deletes, data, creator, isEphemeral } = tree.get(path)
  const to = new JuteWriter().long(czxid).long(mzxid).long(ctime).long(mtime).int(version)
  to.int(has("counts only creates in cversion") ? creates : creates + deletes).int(0)
  to.bigint(isEphemeral && !has("shows no owner") ? creator : 0n)
  to.int((has("counts characters") ? data?.toString() : data)?.length ?? 0)
  return to
    .int(has("counts deleted children") ? creates : creates - deletes)
    .long(pzxid)
    .done()
}

/** Reads a write, and returns a function that does it and gives its result. */
export function readWrite(context: WriteContext, type: number, from: JuteReader): () => Buffer {
  const { has, tree, session } = context
  const path = from.text()
  const data = type === opcodes.delete || type === opcodes.check ? null : from.buffer()
  if (type === opcodes.create || type === opcodes.create2) {
    for (let entries = from.int(); entries > 0; entries -= 1) void [from.int(), from.text(), from.text()]
    const flags = from.int()
    return () => createdAs(context, type, tree.create(path, data, flags, session))
  }
  const version = from.int()
  return () => {
    if (type === opcodes.setData) tree.set(path, data, version)
    else if (type === opcodes.delete) tree.delete(path, version)
    else if (tree.nodes.has(path) || !has("passes the check of a missing node")) tree.get(path, version)
    return type === opcodes.setData ? statOf(context, path) : nothing
  }
}

function createdAs(context: WriteContext, type: number, path: string): Buffer {
  const { has } = context
  const to = new JuteWriter().text(has("returns the name for the path") ? path.slice(path.lastIndexOf("/") + 1) : path)
  if (type === opcodes.create2)
    to.bytes(statOf(context, has("returns the stat of the parent at a create2") ? parentOf(path) : path))
  return to.done()
}

/** The result of a request, or its error. */
export function attempt(run: () => Buffer): Buffer | number {
  try {
    return run()
  } catch (error) {
    if (error instanceof Refusal) return error.code
    throw error
  }
}

interface Part {
  readonly type: number
  readonly run: () => Buffer
}

const end = new JuteWriter().int(-1).bool(true).int(-1).done()

export function multi(context: WriteContext, from: JuteReader): Buffer {
  const { has, tree } = context
  const parts: Part[] = []
  for (;;) {
    const [type, isEnd] = [from.int(), from.bool(), from.int()]
    if (isEnd) break
    parts.push({ type, run: readWrite(context, type, from) })
  }
  if (parts.length > 2 && has("takes at most two parts")) throw new Refusal(codes.badArguments)
  if (has("tries each part on the old tree") && parts.some((part) => failsAlone(tree, part)))
    throw new Refusal(codes.apiError)

  const to = new JuteWriter()
  const before = new Map(tree.nodes)
  let afterFirst: Tree["nodes"] | undefined
  for (const [at, { type, run }] of parts.entries()) {
    if (has("takes a zxid for each part")) tree.zxid += 1
    const result = attempt(run)
    if (typeof result === "number" && !(type === opcodes.delete && has("skips a delete that fails in a multi"))) {
      if (!has("does not roll back")) tree.nodes = before
      tree.changes = []
      return failure(has, parts, at, result)
    }
    afterFirst ??= new Map(tree.nodes)
    if (type !== opcodes.check || !has("returns no result for a check"))
      to.int(type)
        .bool(false)
        .int(0)
        .bytes(typeof result === "number" ? nothing : result)
  }
  if (has("stores only the first part")) tree.nodes = afterFirst ?? before
  return to.bytes(end).done()
}

function failsAlone(tree: Tree, { run }: Part): boolean {
  const before = new Map(tree.nodes)
  const result = attempt(run)
  tree.nodes = before
  tree.changes = []
  return typeof result === "number"
}

function failure(has: HasBug, parts: readonly Part[], failed: number, error: number): Buffer {
  if (has("says APIError for a failed multi")) throw new Refusal(codes.apiError)
  const to = new JuteWriter()
  for (const at of parts.keys()) {
    const code = at === failed || has("gives all parts the error") ? error : at < failed ? 0 : -2
    to.int(-1).bool(false).int(code).int(code)
  }
  return to.bytes(end).done()
}
