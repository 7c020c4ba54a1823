// Normalises the zxids and session ids of a ZooKeeper history. They have 64 bits, and recorders write them as numbers,
// as decimal text, or as hexadecimal text with or without `0x`. "100000002" could be either, so the whole history
// decides.

import type { RecordedStat, ZooKeeperEvent } from "./events.ts"

type Given = string | number | undefined

/** Reads the numbers of 64 bits in one history. Each function returns nothing where there is no exact number. */
export interface ZooKeeperIdReader {
  /** A number with the order and the distances of the zxid, and with its epoch above the lowest 32 bits. */
  zxid(given: Given): number | undefined
  /** The session that a client has opened, in one spelling. */
  session(given: Given): string | undefined
  /** The session that owns a node, in the same spelling. */
  owner(given: Given): string | undefined
}

/** Text of digits only can be decimal or hexadecimal. The other numbers of the history tell which. */
export function createIdReader(events: readonly ZooKeeperEvent[]): ZooKeeperIdReader {
  const zxids = new Set<Given>()
  const sessions = new Set<Given>()
  const owners = new Set<Given>()
  for (const event of events) {
    zxids.add(event.zxid)
    sessions.add(event.session)
    for (const stat of listStats(event)) {
      zxids.add(stat.czxid).add(stat.mzxid).add(stat.pzxid)
      owners.add(stat.ephemeralOwner)
    }
  }
  return { zxid: zxidReader([...zxids]), session: sessionReader(owners), owner: sessionReader(sessions) }
}

/** All that a response says about nodes. */
export function listStats({ type, f, stat, results }: ZooKeeperEvent): readonly RecordedStat[] {
  if (type !== "ok") return []
  return [stat, ...(f === "multi" ? (results ?? []).map((one) => one.stat) : [])].filter((one): one is RecordedStat =>
    Boolean(one),
  )
}

/** Whether a JSON number has lost digits. */
export const isRounded = (given: Given): boolean => typeof given === "number" && !Number.isSafeInteger(given)

const isDigits = (given: Given): given is string => typeof given === "string" && /^\d+$/.test(given)

const isBareHex = (given: Given): boolean => typeof given === "string" && /^-?\d*[a-f][\da-f]*$/i.test(given)

/** The 64 bits without a sign, so that Java's negative numbers equal their hexadecimal form. */
function parseBits(given: Given, areDigitsHex = false): bigint | undefined {
  if (given === undefined || isRounded(given)) return undefined
  const [, sign, prefix, digits] = /^(-?)(0x)?([\da-f]+)$/i.exec(String(given)) ?? []
  if (digits === undefined) return undefined
  const isHex = prefix !== undefined || isBareHex(given) || (areDigitsHex && isDigits(given))
  const size = BigInt(isHex ? `0x${digits}` : digits)
  return BigInt.asUintN(64, sign === "-" ? -size : size)
}

/**
 * Reads a session id. Text of digits counts as hexadecimal if only that reading equals one of `others`, which are the
 * owners of nodes for a session, and the sessions for an owner.
 */
function sessionReader(others: ReadonlySet<Given>): ZooKeeperIdReader["session"] {
  const known = new Set([...others].map((other) => parseBits(other)))
  return (given) => parseBits(given, !known.has(parseBits(given)) && known.has(parseBits(given, true)))?.toString()
}

/**
 * From this epoch on, a JavaScript number cannot hold every zxid. So the larger epochs of a history are renumbered from
 * here, in their order.
 */
const epochsMax = 2 ** 20

function zxidReader(all: readonly Given[]): ZooKeeperIdReader["zxid"] {
  // The lowest 32 bits of a zxid count the changes of its epoch from 0, so the right reading of the digits gives the smaller
  // counts.
  const digits = all.filter(isDigits)
  const counts = (isHex: boolean) =>
    digits.reduce((sum, one) => sum + BigInt.asUintN(32, parseBits(one, isHex) ?? 0n), 0n)
  const areHex = digits.length > 0 && (all.some(isBareHex) || counts(true) < counts(false))
  const epochOf = (given: Given) => Number((parseBits(given, areHex) ?? 0n) >> 32n)
  const large = all.filter((one) => parseSmallZxid(one) === undefined).map(epochOf)
  const epochs = [...new Set(large)].filter((epoch) => epoch >= epochsMax).sort((a, b) => a - b)
  return (given) => {
    const small = parseSmallZxid(given)
    if (small !== undefined) return small
    const bits = parseBits(given, areHex)
    // A negative zxid means that there is none.
    if (bits === undefined || bits >= 2n ** 63n) return undefined
    const index = epochs.indexOf(epochOf(given))
    return index === -1 ? Number(bits) : (epochsMax + index) * 2 ** 32 + Number(BigInt.asUintN(32, bits))
  }
}

/** The usual zxid, which needs no further thought. */
function parseSmallZxid(given: Given): number | undefined {
  const number = typeof given === "number" || String(given).startsWith("0x") ? Number(given) : -1
  return Number.isInteger(number) && number >= 0 && number < epochsMax * 2 ** 32 ? number : undefined
}
