import { eventNames, type SessionCredentials } from "./connection.ts"
import { JuteWriter } from "./jute.ts"
import { type Opcode, opcodes } from "./operations.ts"
import { ids } from "./requests.ts"
import { errorCode, failedPart, type HexStat } from "./responses.ts"
import type { AclEntry, DecodedZooKeeperCall, WireConnectRequest } from "./server-requests.ts"

/* Responses, as a server writes them. */

export type NodeStat = Readonly<Record<keyof HexStat, number>>

/** What a server knows after a request. The opcode says which of it the client gets. */
export interface ZooKeeperServerResponse {
  readonly error?: string | undefined
  readonly path?: string
  readonly bytes?: Uint8Array | null
  readonly children?: readonly string[]
  readonly acl?: readonly AclEntry[]
  readonly stat?: NodeStat
  /** Of a multi. With an error, those before the failed one. */
  readonly parts?: readonly ZooKeeperServerResponse[]
}

const writers = {
  path: (to, { path = "" }) => to.text(path),
  bytes: (to, { bytes = null }) => to.buffer(bytes),
  children: (to, { children = [] }) => to.texts(children),
  acl: (to, { acl = [] }) => to.list(acl, ({ permissions, scheme, id }) => to.int(permissions).text(scheme).text(id)),
  stat: (to, { stat }) => stat && writeStat(to, stat),
  noError: (to) => to.int(0),
} satisfies Record<string, (to: JuteWriter, response: ZooKeeperServerResponse) => unknown>

const fields: Partial<Record<Opcode, readonly (keyof typeof writers)[]>> = {
  create: ["path"],
  create2: ["path", "stat"],
  createContainer: ["path", "stat"],
  setData: ["stat"],
  setAcl: ["stat"],
  exists: ["stat"],
  getData: ["bytes", "stat"],
  getAcl: ["acl", "stat"],
  getChildren: ["children"],
  getChildren2: ["children", "stat"],
  sync: ["path"],
  addWatch: ["noError"],
}

function writeStat(to: JuteWriter, stat: NodeStat): void {
  to.long(stat.czxid).long(stat.mzxid).long(stat.ctime).long(stat.mtime)
  to.int(stat.version).int(stat.cversion).int(stat.aversion).long(stat.ephemeralOwner)
  to.int(stat.dataLength).int(stat.numChildren).long(stat.pzxid)
}

function writeFields(to: JuteWriter, opcode: Opcode, response: ZooKeeperServerResponse): JuteWriter {
  for (const field of fields[opcode] ?? []) writers[field](to, response)
  return to
}

export function writeResponse(
  id: number,
  zxid: number,
  call: DecodedZooKeeperCall | undefined,
  response: ZooKeeperServerResponse,
): Buffer {
  // The header ends with an error code. That of a multi is 0 even if it failed, because its parts carry the errors.
  const to = new JuteWriter().int(id).long(zxid)
  if (call?.op === "multi" && response.parts) writeMulti(to.int(0), call.parts, response)
  else if (call && !response.error) writeFields(to.int(0), call.opcode, response)
  else to.int(errorCode(response.error))
  return to.done()
}

function writeMulti(
  to: JuteWriter,
  asked: readonly DecodedZooKeeperCall[],
  { parts = [], error }: ZooKeeperServerResponse,
): void {
  for (const [index, { opcode }] of asked.entries())
    if (error) {
      const code = index < parts.length ? 0 : errorCode(index === parts.length ? error : "RuntimeInconsistency")
      to.int(failedPart).bool(false).int(code).int(code)
    } else {
      const form = opcode === "createContainer" ? "create2" : opcode
      writeFields(to.int(opcodes[form]).bool(false).int(0), form, parts[index] ?? {})
    }
  to.int(-1).bool(true).int(-1)
}

/** A timeout of 0 says that the session has expired. */
export function writeConnectResponse(
  { hasReadOnly }: WireConnectRequest,
  { timeout, id, password }: SessionCredentials,
): Buffer {
  const to = new JuteWriter().int(0).int(timeout).bigint(id).buffer(password)
  return (hasReadOnly ? to.bool(false) : to).done()
}

/** The state of the connection that each event reports (`KeeperState.SyncConnected`). */
const syncConnected = 3

/** A watch event. Its header has a fixed id, the zxid −1 and no error. */
export const writeEvent = (type: string, path: string): Buffer =>
  new JuteWriter().int(ids.event).long(-1).int(0).int(eventNames.indexOf(type)).int(syncConnected).text(path).done()
