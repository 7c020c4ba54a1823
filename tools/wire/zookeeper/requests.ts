/**
 * Encodes a ZooKeeper client's requests. An operation has the same form as in a recorded history, where `f` is its
 * name. `forms` chooses between opcodes that do the same, such as `create` and `create2`. Each request comes with the
 * function that reads its response.
 */
import { type JuteReader, JuteWriter } from "./jute.ts"
import {
  type CheckOperation,
  type OpcodeVariants,
  opcodeOf,
  opcodes,
  type ZooKeeperWireOperation,
} from "./operations.ts"
import { readResponse, readStatus, type ZooKeeperWireResult } from "./responses.ts"

/** A request as bytes, and how to read its response. */
export interface ZooKeeperWireRequest {
  /** The xid, if it is fixed, as that of a ping. The connection numbers all other requests. */
  readonly id?: number
  readonly type: number
  readonly body: Buffer
  readonly read: (code: number, from: JuteReader) => ZooKeeperWireResult
}

/** A response, and the zxid in its header. */
export type ZooKeeperWireReply = ZooKeeperWireResult & { readonly zxid: number }

/** The messages whose id is fixed. */
export const ids = { event: -1, ping: -2, setWatches: -8 } as const

/** The paths that a session watches. `exists` has those of missing nodes. */
export type WatchedPaths = Readonly<Record<"data" | "exists" | "children", Iterable<string>>>

const plain = (type: number, to = new JuteWriter()): ZooKeeperWireRequest => ({
  type,
  body: to.done(),
  read: readStatus,
})

export const requests = {
  ping: { ...plain(opcodes.ping), id: ids.ping },
  close: plain(opcodes.closeSession),
  operation: (operation: ZooKeeperWireOperation, forms: OpcodeVariants = {}): ZooKeeperWireRequest => ({
    type: opcodes[opcodeOf(operation, forms)],
    body: writeFields(new JuteWriter(), operation, forms).done(),
    read: (code, from) => readResponse(operation, forms, code, from),
  }),
  /** The server fires each watch whose node has changed since `lastZxid`, and sets the others. */
  setWatches(lastZxid: number, { data, exists, children }: WatchedPaths): ZooKeeperWireRequest {
    const to = new JuteWriter().long(lastZxid)
    for (const paths of [data, exists, children]) to.texts([...paths])
    return { ...plain(opcodes.setWatches, to), id: ids.setWatches }
  },
  addWatch: (path: string, isRecursive: boolean): ZooKeeperWireRequest =>
    plain(opcodes.addWatch, new JuteWriter().text(path).int(Number(isRecursive))),
} as const

const allPermissions = 31

function writeFields(
  to: JuteWriter,
  operation: ZooKeeperWireOperation | CheckOperation,
  forms: OpcodeVariants,
): JuteWriter {
  switch (operation.f) {
    case "multi":
      for (const part of operation.operations)
        writeFields(to.int(opcodes[opcodeOf(part, forms)]).bool(false).int(-1), part, forms)
      return to.int(-1).bool(true).int(-1)
    case "create":
      // The ACL is a list of one entry, which allows anyone everything. In the flags, 1 means ephemeral and 2 sequential.
      to.text(operation.path).text(operation.value).int(1).int(allPermissions).text("world").text("anyone")
      return to.int((operation.ephemeral ? 1 : 0) + (operation.sequential ? 2 : 0))
    case "set":
      to.text(operation.path).text(operation.value)
      // Version −1 matches any version.
      return to.int(operation.version ?? -1)
    case "delete":
    case "check":
      return to.text(operation.path).int(operation.version ?? -1)
    case "sync":
      return to.text(operation.path)
    default:
      return to.text(operation.path).bool(operation.watch ?? false)
  }
}
