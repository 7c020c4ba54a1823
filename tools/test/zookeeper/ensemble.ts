// Connects to a ZooKeeper ensemble, and presents it to the test as a `TestedServer`.

import type { ZooKeeperCapabilities } from "../../strict/zookeeper/state.ts"
import { asConnectionError, ConnectionError } from "../../wire/connection-error.ts"
import type { Address } from "../../wire/dial.ts"
import type { ConcurrentWorkload, WorkloadContext } from "../concurrent/workload.ts"
import type { VersionUse } from "../report.ts"
import type { TestConnectOptions, TestedServer, TestRunClient } from "../server.ts"
import { ZooKeeperWorkload } from "./concurrent/index.ts"
import { connectionLimitReason, staysLocal } from "./constraints.ts"
import { EnsembleDialer } from "./dialer.ts"
import { discoverEnsemble } from "./discovery.ts"
import { TestRootNodes } from "./roots.ts"
import { ZooKeeperRunClient } from "./run-client.ts"

export async function connectToZooKeeper(
  addresses: readonly Address[],
  connectOptions: TestConnectOptions,
  chroot: string,
): Promise<TestedServer<ZooKeeperCapabilities>> {
  const dialer = new EnsembleDialer(addresses, connectOptions)
  const roots = new TestRootNodes(dialer, chroot)
  return new Ensemble(dialer, roots, await discoverEnsemble(dialer, roots, chroot))
}

/** The servers of a URL. */
class Ensemble implements TestedServer<ZooKeeperCapabilities> {
  readonly #dialer: EnsembleDialer
  readonly #roots: TestRootNodes
  readonly offer: ZooKeeperCapabilities
  readonly #used = new Set<string>()

  constructor(dialer: EnsembleDialer, roots: TestRootNodes, offer: ZooKeeperCapabilities) {
    this.#dialer = dialer
    this.#roots = roots
    this.offer = offer
  }

  get about(): string {
    return this.offer.servers === 1 ? "1 server" : `${this.offer.servers} servers`
  }

  newClient(isOver: () => boolean): TestRunClient {
    return this.#dialer.limiter.queue(
      () => new ZooKeeperRunClient(this.#dialer, this.#roots, this.offer, this.#used),
      isOver,
    )
  }

  blockers(feature: string): string | undefined {
    if (feature === "concurrency" && this.#dialer.sessions !== "global")
      return "the history checker does not support localSessionsEnabled"
    const needsGlobal = ["ephemeral", "sessions", "resumed-watches"].includes(feature)
    return needsGlobal && this.#dialer.sessions === "local" ? staysLocal : undefined
  }

  notes(): readonly string[] {
    const { isConnectionLimited, sessions } = this.#dialer
    return [
      isConnectionLimited && `The test reduced its parallel runs, because ${connectionLimitReason}`,
      sessions === "upgradable" && "The servers have localSessionsEnabled. The runs made their sessions global first.",
    ].filter((note) => note !== false)
  }

  createWorkload(assignment: WorkloadContext): ConcurrentWorkload {
    const { addresses, connectOptions } = this.#dialer
    const root = this.#roots.claim(this.#roots.newName())
    const { create2, getChildren2 } = this.offer
    return new ZooKeeperWorkload(
      { addresses, tls: connectOptions.access.tls, forms: { create2, getChildren2 }, root },
      assignment,
    )
  }

  async isAlive(): Promise<boolean> {
    return !((await this.#roots.call({ f: "exists", path: "/" }).catch(asConnectionError)) instanceof ConnectionError)
  }

  /** Two requests have a second version, which has a 2 in its name. */
  versions(): readonly VersionUse[] {
    return (["create", "getChildren"] as const).map((api) => ({
      api,
      offered: [1, this.offer[`${api}2`] ? 2 : 1],
      used: [api, `${api}2`].flatMap((opcode, at) => (this.#used.has(opcode) ? [at + 1] : [])),
    }))
  }

  close(): Promise<readonly string[]> {
    return this.#roots.close()
  }
}
