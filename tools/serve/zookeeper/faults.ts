// The faults of a served ZooKeeper ensemble.

import { crash, start } from "../../../src/model/zookeeper/atomic/lifecycle.ts"
import { joinTruncated } from "../../../src/support/nearest.ts"
import { cutLink } from "../faults/active.ts"
import { type FaultHandlers, requireId, type ServedFaultTarget } from "../faults/target.ts"
import { refuse } from "../usage.ts"
import type { EnsembleHost } from "./ensemble.ts"
import { requestNames } from "./handlers.ts"
import type { EnsembleFaults, ZooKeeperRequest } from "./types.ts"
import { ensembleUsages } from "./usages.ts"
import { formatZxid } from "./zxids.ts"

/** `EnsembleFaults` describes each. */
const handlers: FaultHandlers<EnsembleFaults, EnsembleHost> = {
  crash(ensemble, given) {
    const { driver } = ensemble
    const id = resolveServer(ensemble, given)
    if (!driver.server(id).up) refuse(`server ${id} is already down`)
    crash(driver.state, id)
    return { command: `crash ${id}`, kind: "server", id, repair: () => start(driver.state, id) }
  },
  restart(ensemble, id): undefined {
    crash(ensemble.driver.state, id)
    ensemble.settle()
    start(ensemble.driver.state, id)
    ensemble.active.forget("server", id)
  },
  isolate(ensemble, given) {
    const id = resolveServer(ensemble, given)
    const others = ensemble.driver.ids.filter((one) => one !== id)
    if (others.length === 0) refuse("there is no other server to be isolated from")
    return others.map((other) => cutLink(ensemble, `isolate ${id}`, id, other))
  },
  cut(ensemble, id, from) {
    const other = resolveServer(ensemble, `${from}`)
    if (id === other) refuse("a server cannot be partitioned from itself")
    return cutLink(ensemble, `partition-network ${id} ${other}`, id, other)
  },
  silence(ensemble, given) {
    const client = resolveClient(ensemble, given)
    const command = client === undefined ? "silence" : `silence ${client}`
    ensemble.silenced.add(client)
    return { command, kind: "silence", id: command, repair: () => ensemble.silenced.delete(client) }
  },
  disconnect(ensemble, given): undefined {
    const client = resolveClient(ensemble, given)
    const chosen = [...ensemble.connections].filter((one) => one.isOf(client))
    if (chosen.length === 0) refuse("there is no connection to close")
    for (const connection of chosen) connection.close()
  },
  expireSession(ensemble, given): undefined {
    const client = resolveClient(ensemble, given)
    const chosen = [...ensemble.sessions.leases.values()].filter(({ owner }) => owner.isOf(client))
    if (chosen.length === 0) refuse("there is no session to expire")
    if (ensemble.driver.leader === null) refuse("no session can expire while the ensemble has no quorum")
    for (const { id } of chosen) ensemble.sessions.end(id)
  },
  heal({ active }): undefined {
    active.undo(({ kind }) => kind === "link" || kind === "silence")
  },
}

/** All faults of an ensemble. The library's methods, the commands and `chaos` are built on this. */
export const ensembleTarget = (ensemble: EnsembleHost): ServedFaultTarget<ZooKeeperRequest> => ({
  node: "server",
  host: ensemble,
  context: ensemble,
  handlers,
  usages: ensembleUsages,
  watchers: ensemble.watchers,
  apis: requestNames,
  moments: ["received", "done"],
  parseArgument(placeholder, word, it) {
    if (placeholder === "SERVER") return (word === "it" && it) || resolveServer(ensemble, word)
    return placeholder === "SESSION" ? resolveClient(ensemble, word) : word
  },
  codeOf: () => refuse("a ZooKeeper request cannot fail with a chosen error. Lose it or delay it"),
})

/** The server that a fault names, or else the leader. */
const resolveServer = ({ driver }: EnsembleHost, given: number | string | undefined): number =>
  requireId(driver.ids, "server", given ?? driver.leader ?? refuse("there is no leader. Name a server"))

/** Client libraries show a session's id in decimal or in hexadecimal. */
function resolveClient({ listeners, sessions }: EnsembleHost, given: string | undefined): string | undefined {
  if (given === undefined || listeners.has(given)) return given
  const known = [...sessions.leases.keys()].map(formatZxid)
  return (
    known.find((id) => Number(id) === Number(given)) ??
    refuse(`expected a session or a listener (${joinTruncated([...known, ...listeners], 8)}), found ${given}`)
  )
}
