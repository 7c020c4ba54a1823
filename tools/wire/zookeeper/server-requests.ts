import { DecodeError } from "../decode-error.ts"
import type { SessionCredentials } from "./connection.ts"
import { JuteReader } from "./jute.ts"
import { type Opcode, opcodes } from "./operations.ts"

/* Requests, as a server reads them. */

export interface AclEntry {
  readonly permissions: number
  readonly scheme: string
  readonly id: string
}

export interface WireConnectRequest extends SessionCredentials {
  readonly lastZxid: number
  /** Old clients do not send this flag, and expect none in the response. */
  readonly hasReadOnly: boolean
}

export function readConnectRequest(message: Buffer): WireConnectRequest {
  const from = new JuteReader(message)
  if (from.int() !== 0) throw new DecodeError("it does not speak ZooKeeper's protocol")
  const lastZxid = from.long()
  const timeout = from.int()
  const id = from.bigint()
  return { lastZxid, timeout, id, password: Buffer.from(from.buffer() ?? []), hasReadOnly: from.left > 0 }
}

/** A copy, so that a znode does not keep the whole chunk of its request in memory. */
function readData(from: JuteReader): Uint8Array | null {
  const bytes = from.buffer()
  return bytes && new Uint8Array(bytes)
}

export const readAcl = (from: JuteReader): readonly AclEntry[] =>
  from.list(() => ({ permissions: from.int(), scheme: from.text(), id: from.text() }))

/** Reads the fields that follow a path. */
const onPath =
  <const Op extends string, Fields>(op: Op, fields: (from: JuteReader) => Fields) =>
  (from: JuteReader): { op: Op; path: string } & Fields => ({ op, path: from.text(), ...fields(from) })

const version = (from: JuteReader): { version: number } => ({ version: from.int() })
const watch = (from: JuteReader): { watch: boolean } => ({ watch: from.bool() })
/** The mode of addWatch, the watcher type of checkWatches and removeWatches, or the unused type of auth. */
const kind = (from: JuteReader): { kind: number } => ({ kind: from.int() })
const create = onPath("create", (from) => ({ bytes: readData(from), acl: readAcl(from), flags: from.int() }))

const partReaders = {
  create,
  create2: create,
  createContainer: create,
  createTtl: (from: JuteReader) => ({ ...create(from), ttl: from.long() }),
  setData: onPath("setData", (from) => ({ bytes: readData(from), ...version(from) })),
  delete: onPath("delete", version),
  check: onPath("check", version),
}

/** `once` has the one-time watches. Only setWatches2 has the two `lasting` lists: persistent and recursive watches. */
const setWatches = (from: JuteReader) => ({
  op: "setWatches" as const,
  lastZxid: from.long(),
  once: { data: from.texts(), exist: from.texts(), child: from.texts() },
  lasting: from.left > 0 ? [from.texts(), from.texts()] : [],
})

const readers = {
  ...partReaders,
  multi: (from: JuteReader) => ({ op: "multi" as const, parts: readParts(from) }),
  setAcl: onPath("setAcl", (from) => ({ acl: readAcl(from), ...version(from) })),
  getAcl: onPath("getAcl", () => ({})),
  exists: onPath("exists", watch),
  getData: onPath("getData", watch),
  getChildren: onPath("getChildren", watch),
  getChildren2: onPath("getChildren", watch),
  sync: onPath("sync", () => ({})),
  addWatch: onPath("addWatch", kind),
  checkWatches: onPath("checkWatches", kind),
  removeWatches: onPath("removeWatches", kind),
  setWatches,
  setWatches2: setWatches,
  auth: (from: JuteReader) => ({ op: "auth" as const, ...kind(from), scheme: from.text(), secret: from.text() }),
  ping: () => ({ op: "ping" as const }),
  closeSession: () => ({ op: "closeSession" as const }),
} satisfies Record<Opcode, unknown>

/** Several opcodes can ask for the same `op`, with different responses. */
export type DecodedZooKeeperCall = ReturnType<(typeof readers)[Opcode]> & { readonly opcode: Opcode }

type Part = ReturnType<(typeof partReaders)[keyof typeof partReaders]> & { readonly opcode: Opcode }

const opcodesByType = new Map(Object.entries(opcodes).map(([name, type]): [number, Opcode] => [type, name as Opcode]))

function readParts(from: JuteReader): readonly Part[] {
  const parts: Part[] = []
  for (;;) {
    const type = from.int()
    const isEnd = from.bool()
    from.int() // the error, which a request does not use
    if (isEnd) return parts
    const opcode = opcodesByType.get(type) as keyof typeof partReaders
    if (!(opcode in partReaders)) throw new DecodeError(`a multi has an operation of the type ${type}`)
    parts.push({ ...partReaders[opcode](from), opcode })
  }
}

/** A request of an unknown type has no `call`. Throws `DecodeError`. */
export function readCall(message: Buffer): { id: number; type: number; call: DecodedZooKeeperCall | undefined } {
  const from = new JuteReader(message)
  const id = from.int()
  const type = from.int()
  const opcode = opcodesByType.get(type)
  return { id, type, call: opcode && { ...readers[opcode](from), opcode } }
}

/** The name of a request, and its path. A multi has that of its first operation. */
export function describeCall(
  type: number,
  call: DecodedZooKeeperCall | undefined,
): { api: string; path: string | undefined } {
  const first = call?.op === "multi" ? call.parts[0] : call
  return { api: call?.op ?? `opcode ${type}`, path: first && "path" in first ? first.path : undefined }
}
