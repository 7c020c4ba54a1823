import { type JuteReader, JuteWriter } from "../../../tools/wire/zookeeper/jute.ts"
import type {
  MultiOperation,
  WriteOperation,
  ZooKeeperWireOperation,
} from "../../../tools/wire/zookeeper/operations.ts"
import { readStatus } from "../../../tools/wire/zookeeper/responses.ts"
import type { RawRequest } from "./transcript.ts"

export const create = (path: string, mode: { ephemeral?: true; sequential?: true } = {}): WriteOperation => ({
  f: "create",
  path,
  value: "é",
  ...mode,
})
export const set = (path: string, version = -1): WriteOperation => ({ f: "set", path, value: "new", version })
export const remove = (path: string, version = -1): WriteOperation => ({ f: "delete", path, version })
export const get = (path: string, watch = false): ZooKeeperWireOperation => ({ f: "get", path, watch })
export const exists = (path: string, watch = false): ZooKeeperWireOperation => ({ f: "exists", path, watch })
export const children = (path: string, watch = false): ZooKeeperWireOperation => ({ f: "children", path, watch })
export const multi = (...operations: MultiOperation["operations"]): ZooKeeperWireOperation => ({
  f: "multi",
  operations,
})

const statBytes = 68

/** The opcode, and the bytes at the end of the response that differ between servers. The server's own table is under test. */
const rawTypes = {
  create: [1, 0],
  getACL: [6, statBytes],
  setACL: [7, statBytes],
  sync: [9, 0],
  checkWatches: [17, 0],
  removeWatches: [18, 0],
  createContainer: [19, statBytes],
  createTTL: [21, statBytes],
  auth: [100, 0],
  setWatches: [101, 0],
  setWatches2: [105, 0],
  addWatch: [106, 0],
  closeSession: [-11, 0],
  unknown: [77, 0],
} as const

/** An int, a long, a string or a list of strings. */
export type JuteField = number | bigint | string | readonly string[]

/** A request with exactly these fields. Its response is compared byte for byte. */
export function raw(name: keyof typeof rawTypes, ...fields: readonly JuteField[]): RawRequest {
  const [type, skipped] = rawTypes[name]
  const read = (code: number, from: JuteReader) =>
    code === 0 ? { value: from.bytes(from.left - skipped).toString("latin1") } : readStatus(code)
  const label = `${name} ${JSON.stringify(fields.filter((field) => typeof field !== "bigint"))}`
  return { label, type, body: fields.reduce(write, new JuteWriter()).done(), read }
}

function write(to: JuteWriter, field: JuteField): JuteWriter {
  if (typeof field === "number") return to.int(field)
  if (typeof field === "bigint") return to.bigint(field)
  return typeof field === "string" ? to.text(field) : to.texts(field)
}

/** A list of one ACL entry, with all permissions. */
export const acl = (scheme = "world", id = "anyone"): readonly JuteField[] => [1, 31, scheme, id]
