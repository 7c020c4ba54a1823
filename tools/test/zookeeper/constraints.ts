// Recognises the ZooKeeper settings and ACLs that limit what the test can check, such as local sessions.

import { asConnectionError } from "../../wire/connection-error.ts"
import { requests, type ZooKeeperWireRequest } from "../../wire/zookeeper/requests.ts"
import { closeSession, type EnsembleDialer } from "./dialer.ts"

export const staysLocal = "localSessionsEnabled without localSessionsUpgradingEnabled keeps a session on its server"

export const connectionLimitReason =
  "a server closes new connections (see maxClientCnxns, maxCnxns and connectionMaxTokens)"

/** The errors that only a setting or a missing permission causes. */
export const configuredCauses: ReadonlyMap<unknown, string> = new Map([
  ["NoAuth", "an ACL rejects this client. It needs create, delete and read on the node of the URL"],
  ["QuotaExceeded", "a hard quota on the node of the URL allows no more (enforceQuota)"],
  ["ThrottledOp", "the server dropped a request that had waited too long (throttledOpWaitTime)"],
  ["EphemeralOnLocalSession", staysLocal],
  [
    "SessionClosedRequireAuth",
    "the server requires authentication (enforce.auth.enabled), and the test supports only TLS",
  ],
])

/** A local session is known to one server. It may become a global one with its first ephemeral node. */
export type SessionKind = "global" | "upgradable" | "local"

/** Makes a session global, and changes nothing if the node exists. */
export const createUpgradeRequest = (path: string): ZooKeeperWireRequest =>
  requests.operation({ f: "create", path, value: "", ephemeral: true })

/**
 * Finds out whether the servers use local sessions. No request shows that, but only closing a global session takes a
 * zxid. `path` must exist. Throws `ConnectionError`.
 */
export async function probeSessionKind(dialer: EnsembleDialer, path: string): Promise<SessionKind> {
  const endAfter = async (request: ZooKeeperWireRequest) => {
    const { connection } = await dialer.newSession(0)
    try {
      const { error, zxid } = await connection.send(request)
      return { error, takesZxid: (await connection.send(requests.close)).zxid > zxid }
    } catch (error) {
      return { error: asConnectionError(error).kind, takesZxid: false }
    } finally {
      await closeSession(connection)
    }
  }
  const upgraded = await endAfter(createUpgradeRequest(path))
  if (upgraded.error === "EphemeralOnLocalSession") return "local"
  // Other clients take zxids too, so a close may only seem to take one. A single plain session whose close takes none
  // proves that sessions begin as local ones.
  for (let tries = 0; upgraded.takesZxid && tries < 5; tries += 1)
    if (!(await endAfter(requests.operation({ f: "exists", path }))).takesZxid) return "upgradable"
  return "global"
}
