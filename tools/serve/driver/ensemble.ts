import type { Action } from "../../../src/engine/model.ts"
import { listSteps } from "../../../src/engine/walk.ts"
import { linkName } from "../../../src/model/network/state.ts"
import { upTo } from "../../../src/model/up-to.ts"
import { commit } from "../../../src/model/zookeeper/atomic/broadcast.ts"
import {
  electLeader,
  followerJoins,
  followerLeaves,
  leaderStepsDown,
} from "../../../src/model/zookeeper/atomic/election.ts"
import { nextZxid } from "../../../src/model/zookeeper/atomic/next-zxid.ts"
import { applyCommitted } from "../../../src/model/zookeeper/atomic/requests.ts"
import { serveConnect } from "../../../src/model/zookeeper/atomic/serve-connect.ts"
import { defaultZooKeeperBehaviour as behaviour } from "../../../src/model/zookeeper/behaviour/index.ts"
import type { Zxid } from "../../../src/model/zookeeper/data/zxid.ts"
import type { EnsembleSetup } from "../../../src/model/zookeeper/ensemble.ts"
import { leaderFor, leaderServer } from "../../../src/model/zookeeper/leaders.ts"
import type { ZkMessage } from "../../../src/model/zookeeper/messages.ts"
import {
  addServedClient,
  channelTo,
  createServedState,
  type ServedZkClient,
  takeSnapshots,
} from "../../../src/model/zookeeper/served/state.ts"
import type { ServedTree } from "../../../src/model/zookeeper/served/tree.ts"
import { prepareWrites, type ServedZkWrite, type WriteOutcome } from "../../../src/model/zookeeper/served/writes.ts"
import { serverOf } from "../../../src/model/zookeeper/servers.ts"
import {
  type DataTree,
  type SessionId,
  serverProcess,
  type ZkTxn,
  type ZnodePath,
  type ZooKeeperDraft,
  type ZooKeeperState,
} from "../../../src/model/zookeeper/state.ts"
import { invariant } from "../../../src/support/errors.ts"
import { runRounds } from "./rounds.ts"

/** Whether a transaction fits within the ensemble's quota. If it returns true, the transaction is committed. */
export type TxnAdmissionCheck = (before: DataTree, txn: ZkTxn) => boolean

/**
 * Runs the model of ZooKeeper (`grain: atomic`) for real clients. It has no clock: between two calls, the ensemble is
 * at rest.
 */
export class EnsembleDriver {
  readonly ids: readonly number[]
  readonly state: ZooKeeperDraft
  readonly #steps: readonly Action<ZooKeeperState>[]
  readonly #admits: TxnAdmissionCheck
  #tree: ServedTree

  constructor(servers: number, admits: TxnAdmissionCheck) {
    const ensemble: EnsembleSetup = { servers, clients: [], behaviour }
    this.ids = upTo(servers)
    this.state = createServedState(ensemble)
    this.#steps = [applyCommitted, followerLeaves, leaderStepsDown, followerJoins, electLeader].map((of) =>
      of(ensemble),
    )
    this.#admits = admits
    this.#tree = takeSnapshots(this.state, this.#writer())
  }

  /** The leader that has a quorum. */
  get leader(): number | null {
    return leaderServer(this.state)
  }

  /** The tree of the latest leader. Writes change it in place. */
  get tree(): DataTree {
    return this.#tree
  }

  server(id: number): ZooKeeperDraft["servers"][number] {
    return serverOf(this.state, id)
  }

  /** Undefined once the server has closed the connection. */
  connectionOf({ name, server }: ServedZkClient): ZooKeeperDraft["servers"][number]["connections"][string] | undefined {
    return this.server(server).connections[name]
  }

  /** Opens or resumes a session. A server that has no leader, or is behind the client, does not respond. */
  connect(client: ServedZkClient, session: SessionId | null, lastZxidSeen: Zxid): ZkMessage | undefined {
    const { name, server } = client
    addServedClient(this.state, client)
    if (leaderFor(this.state, server) === null) return undefined
    serveConnect(this.state, behaviour, server, name, { kind: "ConnectRequest", session, lastZxidSeen, watches: [] })
    this.settle()
    return this.state.zkChannels[channelTo(client)]?.shift()
  }

  /** Commits all writes or none. Only the leader itself writes without a session. */
  write(session: SessionId | null, writes: readonly ServedZkWrite[], time: number): WriteOutcome {
    const { txn, ...outcome } = prepareWrites(this.tree, writes, { session, zxid: this.#nextZxid(), time })
    return this.#commit(txn) ? outcome : { written: [], error: "QuotaExceeded" }
  }

  /**
   * Deletes a session and its ephemeral nodes in one transaction, in which `opened: null` marks the end. Its
   * connections are closed, except that of the `requester`, which waits for the response.
   */
  endSession(session: SessionId, requester?: ServedZkClient): void {
    const deletes = this.#tree.listEphemerals(session).map(newDeleteWrite)
    const { txn } = prepareWrites(this.tree, deletes, { session, zxid: this.#nextZxid(), time: 0 })
    this.#commit({ ...txn, session: { id: session, opened: null } }, requester)
  }

  setLink(one: number, other: number, carries: boolean): void {
    this.state.links[linkName(serverProcess(one), serverProcess(other))] = carries
    this.state.links[linkName(serverProcess(other), serverProcess(one))] = carries
  }

  /** Takes the steps of the protocol until none is left. */
  settle(): void {
    const { state } = this
    const step = (action: Action<ZooKeeperState>): boolean => {
      const found = [...listSteps(action, state)].find(({ choice }) => action.guard(state, choice))
      if (found) action.effect(state, found.choice)
      return found !== undefined
    }
    runRounds(
      () => this.#steps.some(step),
      () => Object.values(state.servers).map(({ role, lastProcessed }) => [role, lastProcessed]),
    )
    const { leader } = this
    if (leader !== null) this.#tree = takeSnapshots(state, leader)
  }

  /** The leader, which must exist: a server without a quorum has closed its connections, so no write can arrive. */
  #writer(): number {
    const { leader } = this
    invariant(leader !== null, "a server without a quorum has kept a client")
    return leader
  }

  #nextZxid(): Zxid {
    return nextZxid(this.server(this.#writer()))
  }

  #commit(txn: ZkTxn, requester?: ServedZkClient): boolean {
    if (!this.#admits(this.tree, txn)) return false
    const leader = this.#writer()
    const isCommitted = commit(this.state, behaviour, requester?.server ?? leader, leader, txn, requester?.name)
    invariant(isCommitted, "a leader at rest has no quorum")
    this.settle()
    return true
  }
}

export const newDeleteWrite = (path: ZnodePath): ServedZkWrite => ({ op: "delete", path, version: -1 })
