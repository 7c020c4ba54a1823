import type { Draft } from "immer"
import type { Components } from "../../../engine/model.ts"
import { upTo } from "../../up-to.ts"
import type { Zxid } from "../../zookeeper/data/zxid.ts"
import type { ZabConfig } from "./config.ts"
import { channelName, type ZabMessage } from "./messages.ts"

export type ZabServerId = number

/**
 * A transaction, with the ids of the servers that are known to have it, sorted, and the epoch in which it was added to
 * the history.
 */
export interface ZabTxn {
  readonly zxid: Zxid
  readonly value: number
  readonly ackSid: readonly ZabServerId[]
  readonly epoch: number
}

/**
 * What a leader has received in one type of message, by sender. Lost servers stay in the record as no longer connected.
 */
export type ReceivedFrom<About = object> = Readonly<Record<ZabServerId, About & { readonly connected: boolean }>>

/** A server. Every server uses the first fields, only followers use `connectInfo`, and only leaders use the rest. */
export interface ZabServer {
  readonly state: "LOOKING" | "FOLLOWING" | "LEADING"
  readonly zabState: "ELECTION" | "DISCOVERY" | "SYNCHRONIZATION" | "BROADCAST"
  /** The last epoch proposed to the server: f.p in the paper. */
  readonly acceptedEpoch: number
  /** The epoch of the last leader whose history it took over: f.a in the paper. */
  readonly currentEpoch: number
  readonly history: readonly ZabTxn[]
  /**
   * How much of the history is committed, and the last committed transaction. The index is -1 if COMMITLD has named a zxid that
   * occurs twice in the history.
   */
  readonly lastCommitted: { readonly index: number; readonly zxid: Zxid }
  /** The leader that a follower is connected to. */
  readonly connectInfo: ZabServerId | null
  /** The servers connected to this leader, and itself, sorted. */
  readonly learners: readonly ZabServerId[]
  readonly cepochRecv: ReceivedFrom<{ readonly epoch: number }>
  readonly ackeRecv: ReceivedFrom<{ readonly peerLastEpoch: number; readonly peerHistory: readonly ZabTxn[] }>
  readonly ackldRecv: ReceivedFrom
  /** How many transactions of its epoch it has broadcast. */
  readonly sendCounter: number
}

/** A transaction that a leader has sent in PROPOSE or NEWLEADER. */
export interface ZabProposal {
  readonly epoch: number
  readonly zxid: Zxid
  readonly data: number
}

/** Events that should never happen according to the specification, which records them. */
export type ZabViolation =
  "stateInconsistent" | "proposalInconsistent" | "commitInconsistent" | "ackInconsistent" | "messageIllegal"

/** Counters for the bounds, and the last action with its servers. TLC counts all of this as part of the state. */
export interface ZabRecorder {
  readonly nTimeout: number
  readonly nTransaction: number
  readonly maxEpoch: number
  readonly nRestart: number
  readonly nClientRequest: number
  readonly pc: readonly [name: string, ...servers: ZabServerId[]]
}

/** The part of the state that the actions of the specification read. */
export interface ZabView {
  readonly servers: Readonly<Record<ZabServerId, ZabServer>>
  /** The server that should lead, as if chosen by an oracle. */
  readonly leaderOracle: ZabServerId | null
  /** The messages on their way by channel, oldest first. */
  readonly msgs: Readonly<Record<string, readonly ZabMessage[]>>
  readonly recorder: ZabRecorder
}

/** The whole state, including the parts that only properties read. */
export interface ZabState extends ZabView {
  /** What each server has sent as a leader, in order of epoch and zxid. */
  readonly proposalMsgsLog: Readonly<Record<ZabServerId, readonly ZabProposal[]>>
  /** The leaders of each epoch, sorted. */
  readonly epochLeader: Readonly<Record<number, readonly ZabServerId[]>>
  readonly violatedInvariants: Readonly<Record<ZabViolation, boolean>>
}

export type ZabDraft = Draft<ZabState>

export const zabComponents: Components<ZabState> = {
  servers: "eachField",
  leaderOracle: "one",
  msgs: "each",
  recorder: "each",
  proposalMsgsLog: "each",
  epochLeader: "each",
  violatedInvariants: "each",
}

export const serverIds = ({ servers }: Pick<ZabConfig, "servers">): readonly ZabServerId[] => upTo(servers)

/** A server by its id, from a state or from a draft. */
export const serverIn = <S>({ servers }: { readonly servers: Readonly<Record<ZabServerId, S>> }, id: ZabServerId): S =>
  servers[id] as S

const freshServer: ZabServer = {
  state: "LOOKING",
  zabState: "ELECTION",
  acceptedEpoch: 0,
  currentEpoch: 0,
  history: [],
  lastCommitted: { index: 0, zxid: 0 },
  connectInfo: null,
  learners: [],
  cepochRecv: {},
  ackeRecv: {},
  ackldRecv: {},
  sendCounter: 0,
}

/** At first every server is looking for a leader. */
export function initialZab(config: Pick<ZabConfig, "servers">): ZabState {
  const ids = serverIds(config)
  const each = <T>(value: T): Record<ZabServerId, T> => Object.fromEntries(ids.map((id) => [id, value]))
  return {
    servers: each(freshServer),
    leaderOracle: null,
    msgs: Object.fromEntries(
      ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => [channelName(from, to), []])),
    ),
    recorder: { nTimeout: 0, nTransaction: 0, maxEpoch: 0, nRestart: 0, nClientRequest: 0, pc: ["Init"] },
    proposalMsgsLog: each([]),
    epochLeader: {},
    violatedInvariants: {
      stateInconsistent: false,
      proposalInconsistent: false,
      commitInconsistent: false,
      ackInconsistent: false,
      messageIllegal: false,
    },
  }
}
