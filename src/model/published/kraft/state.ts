import type { Draft } from "immer"
import type { Components } from "../../../engine/model.ts"
import { upTo } from "../../up-to.ts"
import type { KraftConfig } from "./config.ts"
import { channelOf, type FetchRequest, type MessageBag, messageTypes } from "./messages.ts"

export type KraftServerId = number

/** A record in a log: a client's value, and the epoch of the leader that appended it. */
export interface KraftSpecEntry {
  readonly epoch: number
  readonly value: string
}

/** `IllegalState` is not a real role. It marks a server that has attempted a forbidden transition. */
type Role = "Follower" | "Candidate" | "Leader" | "Unattached" | "Voted" | "IllegalState"

/** A server, with the names of the specification. */
export interface KraftServer {
  readonly currentEpoch: number
  readonly state: Role
  /** The last server that it voted for. This stays when the epoch changes. */
  readonly votedFor: KraftServerId | null
  readonly leader: KraftServerId | null
  /** The fetch that a follower has sent and that has no response yet. */
  readonly pendingFetch: FetchRequest | null
  /** The servers that have voted for this candidate, sorted. */
  readonly votesGranted: readonly KraftServerId[]
  /** How much of its log each server has, as far as this leader knows. */
  readonly endOffset: Readonly<Record<KraftServerId, number>>
  readonly log: readonly KraftSpecEntry[]
  /** How many records of the log are committed, as far as this server knows. */
  readonly highWatermark: number
}

export interface KraftState {
  readonly servers: Readonly<Record<KraftServerId, KraftServer>>
  /** Every message that was ever sent, by type and channel, then by name. */
  readonly messages: Readonly<Record<string, MessageBag>>
  /** What became of each value: null if no client has written it yet, then whether it is committed. */
  readonly acked: Readonly<Record<string, boolean | null>>
  readonly electionCtr: number
  readonly restartCtr: number
}

export type KraftDraft = Draft<KraftState>

export const kraftComponents: Components<KraftState> = {
  servers: "eachField",
  messages: "each",
  acked: "each",
  electionCtr: "one",
  restartCtr: "one",
}

export const serverIds = ({ servers }: Pick<KraftConfig, "servers">): readonly KraftServerId[] => upTo(servers)

export const othersThan = (config: Pick<KraftConfig, "servers">, id: KraftServerId): readonly KraftServerId[] =>
  serverIds(config).filter((other) => other !== id)

export const valueNames = ({ values }: Pick<KraftConfig, "values">): readonly string[] =>
  Array.from({ length: values }, (_, index) => `v${index + 1}`)

/** A server by its id, from a state or from a draft. */
export const serverIn = <S>(
  { servers }: { readonly servers: Readonly<Record<KraftServerId, S>> },
  id: KraftServerId,
): S => servers[id] as S

/** The end offset 0 for each server, with which a leader begins. */
export const noOffsets = (config: Pick<KraftConfig, "servers">): Record<KraftServerId, number> =>
  Object.fromEntries(serverIds(config).map((id) => [id, 0]))

/** At first every server is in epoch 1 and knows no leader. */
export function initialKraft(config: Pick<KraftConfig, "servers" | "values">): KraftState {
  const ids = serverIds(config)
  const server: KraftServer = {
    currentEpoch: 1,
    state: "Unattached",
    votedFor: null,
    leader: null,
    pendingFetch: null,
    votesGranted: [],
    endOffset: noOffsets(config),
    log: [],
    highWatermark: 0,
  }
  return {
    servers: Object.fromEntries(ids.map((id) => [id, server])),
    messages: Object.fromEntries(
      ids.flatMap((msource) =>
        othersThan(config, msource).flatMap((mdest) =>
          messageTypes.map((mtype) => [channelOf({ mtype, msource, mdest }), {}]),
        ),
      ),
    ),
    acked: Object.fromEntries(valueNames(config).map((value) => [value, null])),
    electionCtr: 0,
    restartCtr: 0,
  }
}
