import { waitFor } from "../../tools/real-servers/waiting.ts"
import type { WriteOperation } from "../../tools/wire/zookeeper/operations.ts"
import { ZooKeeperWireSession } from "../../tools/wire/zookeeper/session.ts"

/** Writes in a new session, as soon as the server on this port accepts one. */
export async function writeAt(port: number, operation: WriteOperation): Promise<void> {
  const session = new ZooKeeperWireSession(30_000, { onWatch() {}, onDisconnect() {} })
  await waitFor("a session", () => session.connect(port), { pause: 10 })
  const { error } = await session.call(operation)
  session.drop()
  if (error !== undefined) throw new Error(`The write failed with ${error}.`)
}
