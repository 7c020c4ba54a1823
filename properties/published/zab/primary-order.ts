import { alwaysForEach } from "../../../src/engine/index.ts"
import {
  serverIn,
  type ZabProposal,
  type ZabServerId,
  type ZabState,
  type ZabTxn,
} from "../../../src/model/published/zab/index.ts"
import { epochOf } from "../../../src/model/zookeeper/data/zxid.ts"
import type { IdPair } from "../pairs.ts"
import { deliveredBy, isBefore, pairsOf, positionOf, serversOf } from "./delivered.ts"
import { deliveredTransaction, secondTransaction } from "./situations.ts"

/** A proposal as a transaction. */
const toTxn = ({ zxid, data }: ZabProposal): Pick<ZabTxn, "zxid" | "value"> => ({ zxid, value: data })

/**
 * This checks all pairs of transactions. The published formula only asks for one pair, which may be a transaction and
 * itself, so it is true in every state.
 */
export const localPrimaryOrder = alwaysForEach<ZabState, IdPair>({
  name: "LocalPrimaryOrder",
  exercisedBy: secondTransaction,
  says: "If a leader broadcasts two transactions in one epoch, every server that delivers the second has delivered the first before it",
  cites: ["published.zab-local-primary-order"],
  each: (state) => serversOf(state).flatMap((one) => serversOf(state).map((other) => ({ one, other }))),
  broken(state, { one: leader, other: server }) {
    if (serverIn(state, server).lastCommitted.index < 2) return null
    const delivered = deliveredBy(state, server)
    const sent = (state.proposalMsgsLog[leader] ?? []).filter(
      ({ epoch }) => epoch >= 1 && epoch <= serverIn(state, leader).currentEpoch,
    )
    for (const second of sent) {
      if (positionOf(delivered, toTxn(second)) < 0) continue
      const first = sent.find(
        (one) =>
          one.epoch === second.epoch &&
          one !== second &&
          one.zxid <= second.zxid &&
          !isBefore(delivered, toTxn(one), toTxn(second)),
      )
      if (first !== undefined) return { leader, server, first: first.zxid, second: second.zxid }
    }
    return null
  },
})

/** The transactions may come from different leaders. */
export const globalPrimaryOrder = alwaysForEach<ZabState, ZabServerId>({
  name: "GlobalPrimaryOrder",
  exercisedBy: secondTransaction,
  says: "A server delivers transactions in the order of their epochs",
  cites: ["published.zab-global-primary-order"],
  each: serversOf,
  broken(state, server) {
    const delivered = deliveredBy(state, server)
    const index = delivered.findIndex(
      ({ zxid }, at) => at > 0 && epochOf(zxid) < epochOf((delivered[at - 1] as ZabTxn).zxid),
    )
    return index < 0 ? null : { server, zxids: [delivered[index - 1]?.zxid, delivered[index]?.zxid] }
  },
})

/** This covers a leader and a connected follower, both in the broadcast phase. */
export const primaryIntegrity = alwaysForEach<ZabState, IdPair>({
  name: "PrimaryIntegrity",
  exercisedBy: deliveredTransaction,
  says: "A broadcasting leader has delivered every transaction of earlier epochs that its followers have delivered",
  cites: ["published.zab-primary-integrity"],
  each: pairsOf,
  broken(state, { one: leader, other: follower }) {
    const a = serverIn(state, leader)
    const b = serverIn(state, follower)
    const areTogether =
      a.state === "LEADING" &&
      b.state === "FOLLOWING" &&
      a.zabState === "BROADCAST" &&
      b.zabState === "BROADCAST" &&
      b.connectInfo === leader &&
      a.learners.includes(follower)
    if (!areTogether) return null
    const delivered = deliveredBy(state, leader)
    const missing = deliveredBy(state, follower).find(
      (txn) => epochOf(txn.zxid) < a.currentEpoch && positionOf(delivered, txn) < 0,
    )
    return missing === undefined ? null : { leader, follower, zxid: missing.zxid }
  },
})
