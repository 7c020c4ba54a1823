import { createHash } from "node:crypto"
import { isIP } from "node:net"
import type { Acl } from "../../../src/model/zookeeper/served/nodes.ts"
import { DecodeError } from "../../wire/decode-error.ts"

const entriesMax = 1000

/**
 * The limit for one connection. It keeps ACLs small, because each `auth` entry of a request becomes one entry for each
 * credential.
 */
const credentialsMax = 20
const secretMax = 1000

const idChecks = new Map<string, (id: string) => boolean>([
  ["world", (id) => id === "anyone"],
  ["digest", (id) => /^[^:]*:[^:]+$/.test(id)],
  ["ip", (id) => isIP(id.replace(/\/\d+$/, "")) > 0],
  ["sasl", () => true],
  ["x509", () => true],
])

/** Who a connection has said that it is. ACLs are not enforced, so this only gives the scheme `auth` its meaning. */
export class AuthIdentity {
  readonly #digests = new Set<string>()

  /** False if ZooKeeper does not know the scheme. */
  add(scheme: string, secret: string): boolean {
    if (scheme !== "digest") return scheme === "ip"
    this.#digests.add(`${secret.split(":", 1)}:${createHash("sha1").update(secret).digest("base64")}`)
    if (this.#digests.size > credentialsMax || secret.length > secretMax)
      throw new DecodeError("it sent more than 20 credentials, or one of more than 1,000 characters")
    return true
  }

  /** The ACL to store, which is empty if it is invalid (`PrepRequestProcessor.fixupACL`). */
  resolved(acl: readonly Acl[]): readonly Acl[] {
    if (acl.length > entriesMax) return []
    const distinct = [...new Map(acl.map((entry) => [JSON.stringify(entry), entry])).values()]
    const resolved = distinct.map((entry) => {
      if (entry.scheme === "auth") return [...this.#digests].map((id) => ({ ...entry, scheme: "digest", id }))
      return idChecks.get(entry.scheme)?.(entry.id) ? [entry] : []
    })
    return resolved.some(({ length }) => length === 0) ? [] : resolved.flat()
  }
}
