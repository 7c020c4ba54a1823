import { describe, expect, test } from "vitest"
import { defaultZooKeeperBehaviour } from "../behaviour/index.ts"
import { emptyTree } from "../data/tree.ts"
import { type Zxid, zxid } from "../data/zxid.ts"
import type { ZkTxn } from "../state.ts"
import { type LeaderHistory, planSynchronisation } from "./synchronisation-plan.ts"

const behaviour = { ...defaultZooKeeperBehaviour, grain: "server" } as const

const txn = (of: Zxid): ZkTxn => ({ zxid: of, changes: {}, session: null })

const a1 = zxid(1, 1)
const a2 = zxid(1, 2)
const a3 = zxid(1, 3)
const b0 = zxid(2, 0)
const b1 = zxid(2, 1)
const b2 = zxid(2, 2)

/** A leader with this log, of which it remembers some, has applied it up to one, and has a snapshot of what came before. */
const leader = (log: readonly Zxid[], memoizeTwo: readonly Zxid[], applied: Zxid, snapshotZxid = 0): LeaderHistory => ({
  tree: emptyTree(),
  snapshot: emptyTree(),
  snapshotZxid,
  log: log.map(txn),
  lastProcessed: applied,
  committed: applied,
  committedLog: memoizeTwo.map(txn),
})

const packetsFor = (known: LeaderHistory, learner: Zxid, changed = {}): readonly string[] =>
  planSynchronisation(known, learner, { ...behaviour, ...changed }).packets.map((packet) =>
    packet.kind === "PROPOSAL"
      ? `PROPOSAL ${packet.txn.zxid}`
      : `${packet.kind} ${"zxid" in packet ? packet.zxid : ""}`,
  )

const sent = (...of: readonly Zxid[]) => of.flatMap((one) => [`PROPOSAL ${one}`, `COMMIT ${one}`])

describe("a learner", () => {
  test("that has the leader's last transaction gets nothing", () => {
    expect(packetsFor(leader([a1, a2], [a1, a2], a2), a2)).toEqual([`DIFF ${a2}`])
  })

  test("that is slightly behind gets the missing transactions from the committed log", () => {
    expect(packetsFor(leader([a1, a2, a3], [a1, a2, a3], a3), a1)).toEqual([`DIFF ${a3}`, ...sent(a2, a3)])
  })

  test("that is further behind also gets transactions from the leader's disk", () => {
    expect(packetsFor(leader([a1, a2, a3], [a3], a3), a1)).toEqual([`DIFF ${a3}`, ...sent(a2, a3)])
  })

  test("that is further behind gets the tree if the leader's log files are too large", () => {
    expect(packetsFor(leader([a1, a2, a3], [a3], a3), a1, { logOnDisk: "tooLarge" })).toEqual([`SNAP ${a3}`])
  })

  test("that is behind the start of the leader's log gets the tree", () => {
    expect(packetsFor(leader([a3], [a3], a3, a2), a1)).toEqual([`SNAP ${a3}`])
  })

  test("gets transactions from the log before the leader's snapshot, also if some are missing there", () => {
    expect(packetsFor(leader([a1, a2, a3], [a3], a3, a2), a1)).toEqual([`DIFF ${a3}`, ...sent(a2, a3)])
    expect(packetsFor(leader([a1, b2], [b2], b2, b1), a1)).toEqual([`DIFF ${b2}`, ...sent(b2)])
  })

  test("that is ahead is truncated to the last committed transaction", () => {
    expect(packetsFor(leader([a1], [a1], a1), a2)).toEqual([`TRUNC ${a1}`])
  })

  test("that has a transaction which the leader lacks is truncated before it, and gets those after it", () => {
    expect(packetsFor(leader([a1, a3], [a1, a3], a3), a2)).toEqual([`TRUNC ${a1}`, ...sent(a3)])
  })

  test("gets the tree if a truncation would cross an epoch", () => {
    expect(packetsFor(leader([a1, b1], [a1, b1], b1), a2)).toEqual([`SNAP ${b1}`])
  })

  test("whose last zxid only marks the start of an epoch is not truncated", () => {
    expect(packetsFor(leader([a1, b1], [a1, b1], b1), b0)).toEqual([`DIFF ${b1}`, ...sent(b1)])
  })

  test("that has a transaction which the leader lacks gets the tree if the leader has committed nothing in its epoch", () => {
    expect(packetsFor(leader([b1], [], b0, a2), a3)).toEqual([`SNAP ${b0}`])
    expect(packetsFor(leader([a2, b1], [], b0, a1), a2)).toEqual([`SNAP ${b0}`])
  })

  test("gets the tree if there is a gap between the leader's log and its committed log", () => {
    expect(packetsFor(leader([a1, a2, b2], [b1], b1), a1)).toEqual([`SNAP ${b1}`])
  })

  test("missed the transactions in that gap before 3.6", () => {
    const slow = leader([a1], [a3], a3)
    expect(packetsFor(slow, a1)).toEqual([`SNAP ${a3}`])
    expect(packetsFor(slow, a1, { logGap: "missed" })).toEqual([`DIFF ${a3}`, ...sent(a3)])
  })
})
