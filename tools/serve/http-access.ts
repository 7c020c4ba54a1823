import { createHash, timingSafeEqual } from "node:crypto"
import type { Socket } from "node:net"
import type { ClusterOptions } from "./types.ts"

type Users = ClusterOptions["users"]

const isLoopback = (host: string): boolean => /^(localhost|::1|(::ffff:)?127(\.\d+){3})$/i.test(host)

const hasUsers = (users: Users): boolean => Object.keys(users ?? {}).length > 0

/** `timingSafeEqual` needs inputs of the same length. */
const hash = (secret: string | Buffer): Buffer => createHash("sha256").update(secret).digest()

/**
 * If a cluster has users, a request from another host needs the name and password of one, as HTTP Basic authentication.
 */
export function isAuthorized(
  { remoteAddress, localAddress }: Pick<Socket, "remoteAddress" | "localAddress">,
  authorization: string | undefined,
  users: Users = {},
): boolean {
  if (!hasUsers(users)) return true
  if (remoteAddress !== undefined && (isLoopback(remoteAddress) || remoteAddress === localAddress)) return true
  const encoded = /^Basic +(\S+)$/i.exec(authorization ?? "")?.[1]
  if (encoded === undefined) return false
  const given = hash(Buffer.from(encoded, "base64"))
  return Object.entries(users).some(([name, passwords]) =>
    [passwords].flat().some((password) => timingSafeEqual(given, hash(`${name}:${password}`))),
  )
}

/** The warning for an HTTP API that listens on `host`, if other hosts may reach it. */
export function describeExposure(host: string, users: Users): string | undefined {
  if (isLoopback(host)) return undefined
  const risk = hasUsers(users)
    ? "Other hosts need a user's password, but passwords and records travel unencrypted"
    : "Anyone who reaches it can read all data, inject faults and stop the servers"
  return `The HTTP API on ${host} is open to the network. ${risk}. To keep it local, leave out --http-host (httpHost).`
}
