import type { TlsSettings } from "./dial.ts"

/** A SASL mechanism with its user and password. Only the function knows these, so no output can show them. */
export interface SaslClient {
  readonly mechanism: string
  /** `exchange` sends a token, and returns that of the server. Throws `ConnectionError`. */
  readonly logIn: (exchange: (token: Buffer) => Promise<Buffer>) => Promise<void>
}

/** How a client gets into a server. With neither part, it is PLAINTEXT. */
export interface ClientSecurity {
  readonly tls?: TlsSettings | undefined
  readonly sasl?: SaslClient | undefined
}
