import { type JuteReader, JuteWriter } from "./jute.ts"

/** The operations of a client, with the names and fields of a history. */
export type Operation = WriteOperation | ReadOperation | MultiOperation

export type WriteOperation =
  | {
      readonly f: "create"
      readonly path: string
      readonly value: string
      readonly ephemeral?: boolean
      readonly sequential?: boolean
    }
  | { readonly f: "set"; readonly path: string; readonly value: string; readonly version?: number }
  | { readonly f: "delete"; readonly path: string; readonly version?: number }

export type CheckOperation = { readonly f: "check"; readonly path: string; readonly version: number }

export interface ReadOperation {
  readonly f: "get" | "exists" | "children" | "sync"
  readonly path: string
  readonly watch?: boolean
  /** Everything has healed, and the session is new and has synced. */
  readonly final?: boolean
}

export interface MultiOperation {
  readonly f: "multi"
  readonly operations: readonly (WriteOperation | CheckOperation)[]
}

const types = { create: 15, delete: 2, exists: 3, get: 4, set: 5, sync: 9, children: 12, check: 13, multi: 14 }
const failed = -1

export function typeOf({ f }: Operation): number {
  return types[f]
}

const errors: { readonly [code: number]: string } = {
  [-2]: "RuntimeInconsistency",
  [-4]: "ConnectionLoss",
  [-5]: "MarshallingError",
  [-6]: "Unimplemented",
  [-7]: "OperationTimeout",
  [-8]: "BadArguments",
  [-101]: "NoNode",
  [-102]: "NoAuth",
  [-103]: "BadVersion",
  [-108]: "NoChildrenForEphemerals",
  [-110]: "NodeExists",
  [-111]: "NotEmpty",
  [-112]: "SessionExpired",
  [-118]: "SessionMoved",
}

/** A zxid or a session as ZooKeeper's logs show it. */
export function hex(value: number | bigint): string {
  return `0x${value.toString(16)}`
}

function writeFields(to: JuteWriter, operation: Operation | CheckOperation): void {
  if (operation.f === "multi") {
    for (const part of operation.operations) {
      to.int(types[part.f]).bool(false).int(-1)
      writeFields(to, part)
    }
    to.int(-1).bool(true).int(-1)
    return
  }
  to.text(operation.path)
  if (operation.f === "create") {
    const everybodyMayAll = 31
    to.text(operation.value).int(1).int(everybodyMayAll).text("world").text("anyone")
    to.int((operation.ephemeral ? 1 : 0) + (operation.sequential ? 2 : 0))
  } else if (operation.f === "set") to.text(operation.value).int(operation.version ?? -1)
  else if (operation.f === "delete" || operation.f === "check") to.int(operation.version ?? -1)
  else if (operation.f !== "sync") to.bool(operation.watch ?? false)
}

export function writeOperation(operation: Operation): Buffer {
  const to = new JuteWriter()
  writeFields(to, operation)
  return to.done()
}

function readStat(from: JuteReader) {
  const [czxid, mzxid] = [hex(from.long()), hex(from.long())]
  from.bytes(16) // times
  const [version, cversion] = [from.int(), from.int()]
  from.int() // version of the access list
  const ephemeralOwner = hex(from.bytes(8).readBigUInt64BE())
  const [dataLength, numChildren] = [from.int(), from.int()]
  return { czxid, mzxid, pzxid: hex(from.long()), version, cversion, ephemeralOwner, dataLength, numChildren }
}

type Result = { readonly [field: string]: unknown }

function readResult(from: JuteReader, f: Operation["f"] | "check"): Result {
  switch (f) {
    case "create": {
      const path = from.text()
      const stat = readStat(from)
      return { path, version: stat.version, stat }
    }
    case "set": {
      const stat = readStat(from)
      return { version: stat.version, stat }
    }
    case "get": {
      const value = from.text()
      const stat = readStat(from)
      return { value, version: stat.version, stat }
    }
    case "exists":
      return { exists: true, stat: readStat(from) }
    case "children":
      return { children: from.texts(), stat: readStat(from) }
    default:
      return {}
  }
}

/** A multi is answered without an error even if it failed: the operation that failed is among its results. */
function readMulti(from: JuteReader, { operations }: MultiOperation): Result | { readonly error: string } {
  const results: Result[] = []
  const codes: number[] = []
  for (const { f } of operations) {
    const type = from.int()
    from.bytes(5) // whether it is the end, and an error that is repeated below
    if (type === failed) codes.push(from.int())
    else results.push(readResult(from, f))
  }
  const code = codes.find((one) => one !== 0 && errors[one] !== "RuntimeInconsistency")
  return code === undefined ? { results } : { error: errors[code] ?? `Error${code}` }
}

/** What an answer says. Asking whether a node exists is no error if it does not. */
export function readAnswer(operation: Operation, code: number, from: JuteReader): Result | { readonly error: string } {
  const error = errors[code] ?? `Error${code}`
  if (operation.f === "exists" && error === "NoNode") return { exists: false }
  if (code !== 0) return { error }
  return operation.f === "multi" ? readMulti(from, operation) : readResult(from, operation.f)
}
