import type { Step } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import type { ProcessName } from "../../network/state.ts"
import { joinWithAnd } from "../../story-parts.ts"
import { counterOf, epochOf, type Zxid } from "../data/zxid.ts"
import type { Vote } from "../peer/state.ts"
import type { Txn, ZooKeeperState } from "../state.ts"

/** A step with the states around it, and what the timeline calls a server: `server`, or `ZooKeeper` beside brokers. */
export interface Scene {
  readonly before: ZooKeeperState
  readonly after: ZooKeeperState
  readonly step: Step
  readonly called: string
}

export const serverIds = ({ servers }: ZooKeeperState): readonly number[] => Object.keys(servers).map(Number)

/** `server 1`, `servers 1 and 3` */
export const serversText = (ids: readonly number[], called: string): string =>
  `${called}${ids.length > 1 && called === "server" ? "s" : ""} ${joinWithAnd(ids)}`

/** `1:3` for the third transaction of epoch 1. */
export const zxidText = (zxid: Zxid): string => `${epochOf(zxid)}:${counterOf(zxid)}`

const zxidsText = (zxids: readonly Zxid[]): string => joinWithAnd(zxids.map(zxidText))

export const zxidsOf = (txns: readonly Txn[]): readonly Zxid[] => txns.map(({ zxid }) => zxid)

/** What votes are compared by: `(epoch 2, 1:3)`. */
export const rankText = ({ epoch, zxid }: Pick<Vote, "epoch" | "zxid">): string => `(epoch ${epoch}, ${zxidText(zxid)})`

/** `server 2 (epoch 2, 1:3)` */
export const voteText = (vote: Vote, called: string): string => `${called} ${vote.leader} ${rankText(vote)}`

/** A phrase about some transactions, if there are any. */
export const about = (zxids: readonly Zxid[], phrase: (text: string) => string): readonly string[] =>
  zxids.length === 0 ? [] : [phrase(zxidsText(zxids))]

export const asSentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`

export const when = (isSo: boolean, phrase: string): readonly string[] => (isSo ? [phrase] : [])

/** A text about processes, with servers named as this timeline names them. */
export const renamed = (text: string, called: string): string => text.replaceAll(/ZooKeeper(?= \d)/g, called)

/** `server 1` for `zk1` */
export const nameOf = (process: ProcessName, called: string): string => renamed(formatProcess(process), called)
