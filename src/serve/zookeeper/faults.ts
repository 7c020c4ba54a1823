import { crash, start } from "../../model/zookeeper/atomic/lifecycle.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { cutLink } from "../faults/active.ts"
import { type Causes, idAmong, type Target } from "../faults/target.ts"
import { ensembleUsages } from "../faults/usages.ts"
import { refuse } from "../usage.ts"
import { requestNames } from "./handlers.ts"
import type { Keeper } from "./keeper.ts"
import type { EnsembleFaults, ZooKeeperRequest } from "./types.ts"
import { inHex } from "./zxids.ts"

/** `EnsembleFaults` describes each. */
const causes: Causes<EnsembleFaults, Keeper> = {
  crash(keeper, given) {
    const { driver } = keeper
    const id = serverOf(keeper, given)
    if (!driver.server(id).up) refuse(`server ${id} is already down`)
    crash(driver.state, id)
    return { command: `crash ${id}`, kind: "server", id, repair: () => start(driver.state, id) }
  },
  restart(keeper, id): undefined {
    crash(keeper.driver.state, id)
    keeper.settle()
    start(keeper.driver.state, id)
    keeper.active.forget("server", id)
  },
  isolate(keeper, given) {
    const id = serverOf(keeper, given)
    const others = keeper.driver.ids.filter((one) => one !== id)
    if (others.length === 0) refuse("there is no other server to be isolated from")
    return others.map((other) => cutLink(keeper, `isolate ${id}`, id, other))
  },
  cut(keeper, id, from) {
    const other = serverOf(keeper, `${from}`)
    if (id === other) refuse("a server cannot be partitioned from itself")
    return cutLink(keeper, `partition-network ${id} ${other}`, id, other)
  },
  silence(keeper, given) {
    const client = clientOf(keeper, given)
    const command = client === undefined ? "silence" : `silence ${client}`
    keeper.silenced.add(client)
    return { command, kind: "silence", id: command, repair: () => keeper.silenced.delete(client) }
  },
  disconnect(keeper, given): undefined {
    const client = clientOf(keeper, given)
    const chosen = [...keeper.connections].filter((one) => one.isOf(client))
    if (chosen.length === 0) refuse("there is no connection to close")
    for (const connection of chosen) connection.close()
  },
  expireSession(keeper, given): undefined {
    const client = clientOf(keeper, given)
    const chosen = [...keeper.sessions.leases.values()].filter(({ owner }) => owner.isOf(client))
    if (chosen.length === 0) refuse("there is no session to expire")
    if (keeper.driver.leader === null) refuse("no session can expire while the ensemble has no quorum")
    for (const { id } of chosen) keeper.sessions.end(id)
  },
  heal({ active }): undefined {
    active.undo(({ kind }) => kind === "link" || kind === "silence")
  },
}

/** All faults of an ensemble. The library's methods, the commands and `chaos` are built on this. */
export const ensembleTarget = (keeper: Keeper): Target<ZooKeeperRequest> => ({
  node: "server",
  host: keeper,
  scene: keeper,
  causes,
  usages: ensembleUsages,
  watchers: keeper.watchers,
  apis: requestNames,
  moments: ["received", "done"],
  argumentIn(placeholder, word, it) {
    if (placeholder === "SERVER") return (word === "it" && it) || serverOf(keeper, word)
    return placeholder === "SESSION" ? clientOf(keeper, word) : word
  },
  codeOf: () => refuse("a ZooKeeper request cannot fail with a chosen error. Lose it or delay it"),
})

/** The server that a fault names, or else the leader. */
const serverOf = ({ driver }: Keeper, given: number | string | undefined): number =>
  idAmong(driver.ids, "server", given ?? driver.leader ?? refuse("there is no leader. Name a server"))

/** Client libraries show a session's id in decimal or in hexadecimal. */
function clientOf({ listeners, sessions }: Keeper, given: string | undefined): string | undefined {
  if (given === undefined || listeners.has(given)) return given
  const known = [...sessions.leases.keys()].map(inHex)
  return (
    known.find((id) => Number(id) === Number(given)) ??
    refuse(`expected a session or a listener (${joinTruncated([...known, ...listeners], 8)}), found ${given}`)
  )
}
