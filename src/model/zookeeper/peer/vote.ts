import { applyRule } from "../../apply-rule.ts"
import type { Rules } from "../../rules.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import type { Zxid } from "../data/zxid.ts"
import type { ZkServer, ZooKeeperView } from "../state.ts"
import { isLaterVote } from "../vote-order.ts"
import type { Vote } from "./state.ts"

/** Whether one vote is better than another. */
export function beats(a: Vote, b: Vote, behaviour: Pick<ZooKeeperBehaviour, "voteOrder">, rules?: Rules): boolean {
  const received = { leader: a.leader, epoch: a.epoch, zxid: a.zxid }
  const current = { leader: b.leader, epoch: b.epoch, zxid: b.zxid }
  return applyRule(
    rules,
    "zabVote",
    { received, current },
    (given) => winsByNumberAlone(given.received, given.current, behaviour) || isLaterVote(given),
  )
}

/** A server's vote for itself, with its current epoch and its last zxid. */
export function ownVote({ servers }: ZooKeeperView, id: number, source: ZooKeeperBehaviour["lastZxid"]): Vote {
  const server = servers[id]
  return { leader: id, zxid: server === undefined ? 0 : lastZxidOf(server, source), epoch: server?.currentEpoch ?? 0 }
}

/** The last zxid that a server names in its vote. */
export function lastZxidOf({ log, lastProcessed }: ZkServer, source: ZooKeeperBehaviour["lastZxid"]): Zxid {
  return source === "log" ? (log.at(-1)?.zxid ?? 0) : lastProcessed
}

/** With equal zxids the larger server number won whatever the epochs, so each of two votes could beat the other. */
const winsByNumberAlone = (a: Vote, b: Vote, { voteOrder }: Pick<ZooKeeperBehaviour, "voteOrder">): boolean =>
  voteOrder === "numberOverEpoch" && a.zxid === b.zxid && a.leader > b.leader
