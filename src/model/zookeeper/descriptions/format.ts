import type { Step } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import type { ProcessName } from "../../network/state.ts"
import { joinWithAnd } from "../../timeline-parts.ts"
import { counterOf, epochOf, type Zxid } from "../data/zxid.ts"
import type { Vote } from "../peer/state.ts"
import type { ZkTxn, ZooKeeperState } from "../state.ts"

/** A step with the states around it, and what the timeline calls a server: `server`, or `ZooKeeper` beside brokers. */
export interface ZkStepContext {
  readonly before: ZooKeeperState
  readonly after: ZooKeeperState
  readonly step: Step
  readonly serverLabel: string
}

export const serverIds = ({ servers }: ZooKeeperState): readonly number[] => Object.keys(servers).map(Number)

/** `server 1`, `servers 1 and 3` */
export const formatServers = (ids: readonly number[], serverLabel: string): string =>
  `${serverLabel}${ids.length > 1 && serverLabel === "server" ? "s" : ""} ${joinWithAnd(ids)}`

/** `1:3` for the third transaction of epoch 1. */
export const formatZxid = (zxid: Zxid): string => `${epochOf(zxid)}:${counterOf(zxid)}`

const formatZxids = (zxids: readonly Zxid[]): string => joinWithAnd(zxids.map(formatZxid))

export const zxidsOf = (txns: readonly ZkTxn[]): readonly Zxid[] => txns.map(({ zxid }) => zxid)

/** What votes are compared by: `(epoch 2, 1:3)`. */
export const formatRank = ({ epoch, zxid }: Pick<Vote, "epoch" | "zxid">): string =>
  `(epoch ${epoch}, ${formatZxid(zxid)})`

/** `server 2 (epoch 2, 1:3)` */
export const formatVote = (vote: Vote, serverLabel: string): string =>
  `${serverLabel} ${vote.leader} ${formatRank(vote)}`

/** A phrase about some transactions, if there are any. */
export const describeZxids = (zxids: readonly Zxid[], phrase: (text: string) => string): readonly string[] =>
  zxids.length === 0 ? [] : [phrase(formatZxids(zxids))]

export const asSentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`

export const phraseIf = (condition: boolean, phrase: string): readonly string[] => (condition ? [phrase] : [])

/** A text about processes, with servers named as this timeline names them. */
export const renameServers = (text: string, serverLabel: string): string =>
  text.replaceAll(/ZooKeeper(?= \d)/g, serverLabel)

/** `server 1` for `zk1` */
export const nameOf = (process: ProcessName, serverLabel: string): string =>
  renameServers(formatProcess(process), serverLabel)
