/**
 * Decodes an entry of a real ZooKeeper server's transaction log. It extracts only closed sessions, created ephemeral
 * nodes and deleted nodes, and ignores all other changes.
 */
import { JuteReader } from "./jute.ts"
import { opcodes } from "./operations.ts"
import { hex } from "./responses.ts"
import { readAcl } from "./server-requests.ts"

/** What a transaction does to sessions, ephemeral nodes and containers. */
export type LoggedChange =
  | { readonly kind: "closeSession" }
  | { readonly kind: "createEphemeral" | "delete" | "deleteContainer"; readonly path: string }

/** An entry of a server's transaction log. */
export interface LoggedTransaction {
  readonly zxid: number
  readonly session: string
  readonly changes: readonly LoggedChange[]
}

/** Only the leader uses this opcode. */
const deleteContainer = 20
/** The type of a write that has failed. */
const failedWrite = -1

function readChanges(type: number, from: JuteReader): readonly LoggedChange[] {
  switch (type) {
    case opcodes.closeSession:
      return [{ kind: "closeSession" }]
    case opcodes.delete:
      return [{ kind: "delete", path: from.text() }]
    case deleteContainer:
      return [{ kind: "deleteContainer", path: from.text() }]
    case opcodes.create:
    case opcodes.create2: {
      const path = from.text()
      from.buffer() // the data
      readAcl(from)
      const isEphemeral = from.bool()
      return isEphemeral ? [{ kind: "createEphemeral", path }] : []
    }
    case opcodes.multi: {
      const parts = from.list(() => ({ type: from.int(), body: from.bytes(from.int()) }))
      if (parts.some((part) => part.type === failedWrite)) return []
      return parts.flatMap((part) => readChanges(part.type, new JuteReader(part.body)))
    }
    default:
      return []
  }
}

export function readTransaction(entry: Buffer): LoggedTransaction {
  const from = new JuteReader(entry)
  const session = hex(from.bigint())
  from.int() // the id of the request
  const zxid = from.long()
  from.long() // the time
  return { zxid, session, changes: readChanges(from.int(), from) }
}
