import type { Sasl } from "../access.ts"
import { wrongPassword } from "../sasl.ts"
import { asTrouble, Trouble } from "../trouble.ts"
import { errorName } from "./errors.ts"
import type { Answers } from "./messages.ts"
import { commonVersions, type Negotiated } from "./negotiation.ts"

/**
 * Logs in with SASL, and returns the milliseconds for which that is valid. After SaslHandshake v1 the tokens travel in requests, and
 * after v0 they are bare. Throws `Trouble`.
 */
export async function logIn({ channel, offered }: Negotiated, sasl: Sasl, timeout: number): Promise<number> {
  const newest = commonVersions(offered, "SaslHandshake")?.[1]
  if (newest === undefined) throw noSasl()
  const version = newest === 0 ? undefined : commonVersions(offered, "SaslAuthenticate")?.[1]
  const { mechanism } = sasl
  checkHandshake(await channel.ask("SaslHandshake", version === undefined ? 0 : 1, { mechanism }, timeout), mechanism)
  let lifetime = Number.POSITIVE_INFINITY
  const exchange = async (authBytes: Buffer): Promise<Buffer> => {
    if (version === undefined) return channel.askBare(authBytes, timeout)
    const answer = await channel.ask("SaslAuthenticate", version, { authBytes }, timeout)
    if (errorName(answer.errorCode) === "SASL_AUTHENTICATION_FAILED") throw wrongPassword()
    if (answer.errorCode !== 0) throw new Trouble("denied", `SASL failed with ${errorName(answer.errorCode)}`)
    if (answer.sessionLifetimeMs > 0) lifetime = answer.sessionLifetimeMs
    return answer.authBytes
  }
  await sasl.logIn(exchange).catch((error: unknown) => {
    // With bare tokens, a broker can refuse only by closing the connection.
    throw version === undefined && asTrouble(error).kind === "closedByServer" ? wrongPassword() : error
  })
  return lifetime
}

const noSasl = (): Trouble =>
  new Trouble("denied", "the server uses no SASL on this port. Set security.protocol to PLAINTEXT or SSL")

function checkHandshake(answer: Answers["SaslHandshake"], mechanism: string): void {
  const error = errorName(answer.errorCode)
  if (error === "ILLEGAL_SASL_STATE") throw noSasl()
  if (error === "UNSUPPORTED_SASL_MECHANISM")
    throw new Trouble("denied", `the server has not enabled ${mechanism}. It offers ${enabledIn(answer) || "nothing"}`)
  if (answer.errorCode !== 0) throw new Trouble("denied", `SaslHandshake failed with ${error}`)
}

/** The mechanisms that a server names, as far as they look like names. */
export const enabledIn = ({ mechanisms }: Answers["SaslHandshake"]): string =>
  mechanisms
    .filter((name) => /^[\w-]{1,20}$/.test(name))
    .slice(0, 10)
    .sort()
    .join(", ")
