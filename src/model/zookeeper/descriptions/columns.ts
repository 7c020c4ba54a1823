import type { Summary, Where } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import { counterOf, epochOf } from "../data/zxid.ts"
import { lastLogged } from "../servers.ts"
import type { ZkClient, ZkServer, ZooKeeperState } from "../state.ts"
import { formatZxid, phraseIf, serverIds } from "./format.ts"

export const legend =
  "1:3 is the third transaction of epoch 1. Each server shows the last one on its disk. e2: its current epoch is 2. " +
  "a3: it has accepted epoch 3. m1:4: it has 1:4 only in memory."

const roles = { leading: "leads", following: "follows", observing: "observes", looking: "looks" } as const

/** What a server is in its ensemble, in one word. */
export function formatRole({ servers, peers }: ZooKeeperState, id: number): string {
  const server = servers[id]
  if (!server?.up) return "down"
  return peers[id]?.hung === undefined ? roles[peers[id]?.state ?? server.role] : "hangs"
}

/** The role of each server. */
export const roleColumns = (state: ZooKeeperState, serverLabel: string): Summary =>
  Object.fromEntries(serverIds(state).map((id) => [`${serverLabel} ${id}`, formatRole(state, id)]))

/** The clients that the property is about, each server with its disk, and the last committed transaction. */
export function allColumns(state: ZooKeeperState, serverLabel: string, { client, clients }: Where): Summary {
  const { zkCommitted, zkCompacted } = state.history
  const named = [client, clients].flat()
  return Object.fromEntries([
    ...Object.entries(state.zkClients)
      .filter(([name]) => named.includes(name))
      .map(([name, one]) => [formatProcess(name), formatClient(one)]),
    ...Object.entries(state.servers).map(([id, server]) => [
      `${serverLabel} ${id}`,
      `${formatRole(state, Number(id))} ${formatData(server)}`,
    ]),
    ["committed", formatZxid(Math.max(zkCompacted, ...zkCommitted))],
  ])
}

/** The last transaction on a server's disk. Epochs and memory are shown only where they differ from it. */
function formatData(server: ZkServer): string {
  const { currentEpoch, acceptedEpoch, lastProcessed } = server
  const last = lastLogged(server)
  return [
    formatZxid(last),
    ...phraseIf(currentEpoch !== epochOf(last), `e${currentEpoch}`),
    ...phraseIf(acceptedEpoch !== currentEpoch, `a${acceptedEpoch}`),
    ...phraseIf(lastProcessed > last && counterOf(lastProcessed) > 0, `m${formatZxid(lastProcessed)}`),
  ].join(" ")
}

function formatClient({ alive, phase, server, holdsLock }: ZkClient): string {
  if (!alive) return "down"
  if (holdsLock) return "has lock"
  return phase === "connected" ? `at ${server}` : "away"
}
