/**
 * Decodes a ZooKeeper server's responses for a client, into the field names that a recorded history uses. A response
 * does not say which operation it belongs to, so the caller passes the operation.
 */
import { DecodeError } from "../decode-error.ts"
import type { JuteReader } from "./jute.ts"
import {
  type MultiOperation,
  type Opcode,
  type OpcodeVariants,
  opcodeOf,
  opcodes,
  type ZooKeeperWireOperation,
} from "./operations.ts"

/** Zxids and the owner are in hexadecimal, as in a history. */
export type HexStat = Readonly<
  Record<"czxid" | "mzxid" | "pzxid" | "ephemeralOwner", string> &
    Record<"ctime" | "mtime" | "version" | "cversion" | "aversion" | "dataLength" | "numChildren", number>
>

/** What a response says, with the names of a history. */
export type ZooKeeperWireResult = {
  readonly error?: string
  readonly path?: string
  readonly value?: string
  /** The data is null, and `value` is empty. */
  readonly isNull?: true
  readonly exists?: boolean
  readonly children?: readonly string[]
  readonly version?: number
  readonly stat?: HexStat
  readonly results?: readonly ZooKeeperWireResult[]
  /** The error of each part of a multi that failed. */
  readonly errors?: readonly string[]
}

const errors: { readonly [code: number]: string } = {
  0: "Ok",
  [-1]: "SystemError",
  [-2]: "RuntimeInconsistency",
  [-4]: "ConnectionLoss",
  [-5]: "MarshallingError",
  [-6]: "Unimplemented",
  [-7]: "OperationTimeout",
  [-8]: "BadArguments",
  [-100]: "APIError",
  [-101]: "NoNode",
  [-102]: "NoAuth",
  [-103]: "BadVersion",
  [-108]: "NoChildrenForEphemerals",
  [-110]: "NodeExists",
  [-111]: "NotEmpty",
  [-112]: "SessionExpired",
  [-114]: "InvalidACL",
  [-115]: "AuthFailed",
  [-118]: "SessionMoved",
  [-119]: "NotReadOnly",
  [-120]: "EphemeralOnLocalSession",
  [-121]: "NoWatcher",
  [-124]: "SessionClosedRequireAuth",
  [-125]: "QuotaExceeded",
  [-127]: "ThrottledOp",
}

const errorName = (code: number): string => errors[code] ?? `Error${code}`

export const errorCode = (name = "Ok"): number =>
  Number(Object.keys(errors).find((code) => errors[Number(code)] === name))

/** A zxid or a session as ZooKeeper's logs show it. */
export const hex = (value: number | bigint): string => `0x${BigInt.asUintN(64, BigInt(value)).toString(16)}`

/** A response that has no fields. */
export const readStatus = (code: number): ZooKeeperWireResult => (code === 0 ? {} : { error: errorName(code) })

/** Asking whether a node exists is no error if it does not. */
export function readResponse(
  operation: ZooKeeperWireOperation,
  forms: OpcodeVariants,
  code: number,
  from: JuteReader,
): ZooKeeperWireResult {
  if (operation.f === "exists" && errorName(code) === "NoNode") return { exists: false }
  if (code !== 0) return readStatus(code)
  return operation.f === "multi" ? readMulti(from, operation) : readResult(from, opcodeOf(operation, forms))
}

function readResult(from: JuteReader, opcode: Opcode): ZooKeeperWireResult {
  switch (opcode) {
    case "create":
      return { path: from.text() }
    case "create2":
      return { path: from.text(), ...readVersionedStat(from) }
    case "setData":
      return readVersionedStat(from)
    case "getData": {
      const data = from.buffer()
      return { value: data?.toString() ?? "", ...(data === null && { isNull: true }), ...readVersionedStat(from) }
    }
    case "exists":
      return { exists: true, stat: readStat(from) }
    case "getChildren":
      return { children: from.texts() }
    case "getChildren2":
      return { children: from.texts(), stat: readStat(from) }
    default:
      return {}
  }
}

function readVersionedStat(from: JuteReader): ZooKeeperWireResult {
  const stat = readStat(from)
  return { version: stat.version, stat }
}

function readStat(from: JuteReader): HexStat {
  return {
    czxid: hex(from.bigint()),
    mzxid: hex(from.bigint()),
    ctime: from.long(),
    mtime: from.long(),
    version: from.int(),
    cversion: from.int(),
    aversion: from.int(),
    ephemeralOwner: hex(from.bigint()),
    dataLength: from.int(),
    numChildren: from.int(),
    pzxid: hex(from.bigint()),
  }
}

/** The type of each result of a multi that failed. */
export const failedPart = -1

const partOpcodes = ["create", "create2", "setData", "delete", "check"] as const

/**
 * The header of a multi's response has no error even if the multi has failed. The error is in the results of its parts.
 */
function readMulti(from: JuteReader, { operations }: MultiOperation): ZooKeeperWireResult {
  const results: ZooKeeperWireResult[] = []
  const failures: string[] = []
  for (let count = 0; ; count += 1) {
    const type = from.int()
    const isEnd = from.bool()
    from.int() // the error, which a failed result repeats
    if (isEnd) break
    if (count === operations.length) throw new DecodeError("a multi has more results than operations")
    const opcode = partOpcodes.find((name) => opcodes[name] === type)
    if (type === failedPart) failures.push(errorName(from.int()))
    else if (opcode === undefined) throw new DecodeError(`a result of a multi has the type ${type}`)
    else results.push(readResult(from, opcode))
  }
  if (failures.length === 0) return { results }
  // The parts before the one that failed report `Ok`, and those after it `RuntimeInconsistency`.
  const cause = failures.find((name) => name !== "Ok" && name !== "RuntimeInconsistency")
  return { error: cause ?? "RuntimeInconsistency", errors: failures }
}

/** Reads only the error of a response, from after its id. */
export function readError(from: JuteReader, isMulti: boolean): string | undefined {
  from.long() // the zxid
  let code = from.int()
  // In a multi that failed, the parts before the cause have the code 0.
  while (isMulti && code === 0 && from.int() === failedPart) {
    const isEnd = from.bool()
    if (isEnd) break
    from.int() // the error, which the result repeats
    code = from.int()
  }
  return readStatus(code).error
}
