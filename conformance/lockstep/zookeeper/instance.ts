import { runFairly } from "../../../src/engine/healing.ts"
import { applyEffect, applyStep, type Model } from "../../../src/engine/index.ts"
import { zooKeeperConfig } from "../../../src/library/models.ts"
import { upTo } from "../../../src/model/up-to.ts"
import type { ZkClientEvent } from "../../../src/model/zookeeper/client/client.ts"
import { clientOf } from "../../../src/model/zookeeper/client/connection.ts"
import {
  canConnect,
  connect,
  counterOf,
  disconnect,
  ensembleSize,
  epochOf,
  hasIncoming,
  receive,
  request,
  type ZkOperation,
  type ZooKeeperConfig,
  type ZooKeeperDraft,
  type ZooKeeperState,
  zooKeeper,
} from "../../../src/model/zookeeper/index.ts"
import { invariant, QuorateError } from "../../../src/support/errors.ts"
import {
  type EnsembleMove,
  type EnsembleRecording,
  type EnsembleRound,
  type EnsembleServerView,
  recordsAmong,
} from "./recording.ts"

type Reply = Extract<ZkClientEvent, { kind: "reply" }>

/** What the model does differently from the release of a recording. */
export type EnsembleRuleOverrides = Partial<ZooKeeperConfig["zookeeper"]>

const client = "client1"
const stepsMax = 10_000

export function createModel(
  { cluster: { release, servers }, rounds }: EnsembleRecording,
  rules: EnsembleRuleOverrides,
): Model<ZooKeeperState> {
  const zookeeper = { profile: release, grain: "server", ...rules }
  const budgets = { serverCrashes: rounds.length }
  return zooKeeper(zooKeeperConfig.parse({ servers, newServers: servers, zookeeper, budgets }))
}

/** The model plays the same moves as `RealEnsemble`, and its client moves between the servers in the same way. */
export class EnsembleInstance {
  readonly #model: Model<ZooKeeperState>
  #state: ZooKeeperState

  constructor(model: Model<ZooKeeperState>, state: ZooKeeperState) {
    this.#model = model
    this.#state = state
  }

  get state(): ZooKeeperState {
    return this.#state
  }

  perform({ server, write }: EnsembleMove): EnsembleRound {
    if (write !== undefined) {
      const result = this.#call(write.at, { op: "create", path: `/${write.record}`, data: null })?.results[0]
      if (result === undefined) return { write, answer: "NotServing", serving: this.#read() }
      return { write, answer: result.ok ? "Ok" : result.error, serving: this.#read() }
    }
    invariant(server, "a move is a write or an event of a server")
    const action = server.is === "kill" ? "CrashServer" : "RestartServer"
    this.#settle(applyStep(this.#model, this.#state, { action, choice: { server: server.id } }) ?? this.#state)
    return { server, serving: this.#read() }
  }

  #read(): EnsembleRound["serving"] {
    const served = upTo(ensembleSize(this.#state.servers)).flatMap((id) => {
      const one = this.#servedBy(id)
      return one === undefined ? [] : [[id, one] as const]
    })
    return Object.fromEntries(served)
  }

  #servedBy(id: number): EnsembleServerView | undefined {
    const reply = this.#call(id, { op: "getChildren", path: "/" })
    const result = reply?.results[0]
    if (reply === undefined || !result?.ok) return undefined
    const role = this.#state.servers[id]?.role === "leading" ? "leader" : "follower"
    return { role, zxid: [epochOf(reply.zxid), counterOf(reply.zxid)], records: recordsAmong(result.children) }
  }

  #call(id: number, operation: ZkOperation): Reply | undefined {
    this.#exchange((draft) => {
      disconnect(draft, client)
      clientOf(draft, client).lastZxidSeen = 0
    })
    if (!canConnect(this.#state, client, id)) return undefined
    if (this.#exchange((draft) => connect(draft, client, id))?.kind !== "connected") return undefined
    const incoming = this.#exchange((draft) => request(draft, client, [operation], null))
    return incoming?.kind === "reply" ? incoming : undefined
  }

  /** The client does something, the servers come to rest, and the client receives their response. */
  #exchange(send: (draft: ZooKeeperDraft) => void): ZkClientEvent | undefined {
    this.#settle(applyEffect(this.#state, send))
    if (!hasIncoming(this.#state, client)) return undefined
    let incoming: ZkClientEvent | undefined
    this.#state = applyEffect(this.#state, (draft) => {
      incoming = receive(draft, client)
    })
    return incoming
  }

  #settle(from: ZooKeeperState): void {
    const ofServers = this.#model.actions.filter(({ kind, name }) => kind === "protocol" && !name.startsWith("Client"))
    const { state, settled } = runFairly(ofServers, from, stepsMax)
    if (!settled) throw new QuorateError("BAD_MODEL", `The model of ZooKeeper did not settle in ${stepsMax} steps.`)
    this.#state = state
  }
}
