import { onTestFinished } from "vitest"
import { type EnsembleOptions, startEnsemble } from "../../../tools/serve/index.ts"
import {
  newSessionCredentials,
  type SessionCredentials,
  ZooKeeperConnection,
} from "../../../tools/wire/zookeeper/connection.ts"
import type { ZooKeeperWireOperation } from "../../../tools/wire/zookeeper/operations.ts"
import { requests } from "../../../tools/wire/zookeeper/requests.ts"

/** An ensemble that ends with its test, and clients that repeat nothing. */
export async function servedEnsemble(options: EnsembleOptions = {}) {
  const said: string[] = []
  const ensemble = await startEnsemble({ ...options, log: (line) => said.push(line) })
  onTestFinished(ensemble.stop)
  const addressOf = (server: number) => ({
    host: "127.0.0.1",
    port: Number(ensemble.servers[server - 1]?.split(":")[1]),
  })
  async function client(server = 1, asked = newSessionCredentials(30_000), lastZxid = 0) {
    const events: string[] = []
    const connection = await ZooKeeperConnection.open(
      addressOf(server),
      { timeout: 20_000 },
      { onWatch: ({ event, path }) => events.push(`${event} ${path}`) },
    )
    const handshake = (await connection.handshake(asked, lastZxid)) as SessionCredentials
    const call = (operation: ZooKeeperWireOperation) => connection.send(requests.operation(operation))
    const create = (path: string, more = {}) => call({ f: "create", path, value: "", ...more })
    return { connection, handshake, id: `0x${handshake.id?.toString(16)}`, events, call, create }
  }
  return { ensemble, said, addressOf, client }
}
