// Sets up TLS and SASL for a listener.

import { createPrivateKey, X509Certificate } from "node:crypto"
import { createSecureContext, type SecureContext } from "node:tls"
import { type SaslStep, serverMechanisms } from "../wire/sasl-server.ts"
import type { ClusterOptions, SecurityProtocol } from "./types.ts"
import { refuse } from "./usage.ts"

/** What a listener demands of its clients. */
export interface ListenerSecurity {
  readonly tls?: SecureContext
  /** The CA of a generated certificate. */
  readonly ca?: string
  readonly mechanisms?: ReadonlyMap<string, SaslStep>
}

/** A generated certificate is valid for loopback and for `host`. */
export async function createSecurity(
  protocol: SecurityProtocol,
  host: string,
  { tls, users }: ClusterOptions,
): Promise<ListenerSecurity> {
  const passwords = new Map(Object.entries(users ?? {}).map(([name, given]) => [name, [given].flat()]))
  const sasl = protocol.startsWith("SASL") && { mechanisms: serverMechanisms(passwords) }
  if (sasl && passwords.size === 0) refuse(`${protocol} needs at least one user with a password`)
  if (!protocol.endsWith("SSL")) return { ...sasl }
  if (typeof tls === "object") return { ...sasl, tls: createTlsContext(tls) }
  const { generateCertificate } = await import("../wire/certificates.ts")
  const { ca, ...identity } = await generateCertificate([...new Set([host, "localhost", "127.0.0.1", "::1"])])
  return { ...sasl, ca, tls: createTlsContext(identity) }
}

function createTlsContext({ cert, key }: Readonly<Record<"cert" | "key", string>>): SecureContext {
  const certificate = readOrReject("a certificate in PEM format", () => new X509Certificate(cert))
  // Without a passphrase, OpenSSL might ask for one on the terminal.
  const privateKey = readOrReject("an unencrypted private key in PEM format", () =>
    createPrivateKey({ key, passphrase: "" }),
  )
  if (!certificate.checkPrivateKey(privateKey)) refuse("tls: the key does not belong to the first certificate")
  return readOrReject("a certificate and a key that OpenSSL accepts", () => createSecureContext({ cert, key }))
}

function readOrReject<T>(what: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    return refuse(`tls: expected ${what} (${(error as NodeJS.ErrnoException).code})`)
  }
}
