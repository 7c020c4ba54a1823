import type { SaslClient } from "../access.ts"
import { asConnectionError, ConnectionError } from "../connection-error.ts"
import { wrongPassword } from "../sasl.ts"
import { errorName } from "./errors.ts"
import type { KafkaResponses } from "./messages.ts"
import { commonVersions, type NegotiatedChannel } from "./negotiation.ts"

/**
 * Logs in with SASL, and returns the milliseconds for which that is valid. After SaslHandshake v1 the tokens travel in requests, and
 * after v0 they are bare. Throws `ConnectionError`.
 */
export async function logIn(
  { channel, offered }: NegotiatedChannel,
  sasl: SaslClient,
  timeout: number,
): Promise<number> {
  const newest = commonVersions(offered, "SaslHandshake")?.[1]
  if (newest === undefined) throw noSasl()
  // The version of SaslAuthenticate, or undefined if the tokens must be bare.
  const version = newest === 0 ? undefined : commonVersions(offered, "SaslAuthenticate")?.[1]
  const { mechanism } = sasl
  checkHandshake(await channel.ask("SaslHandshake", version === undefined ? 0 : 1, { mechanism }, timeout), mechanism)
  let lifetime = Number.POSITIVE_INFINITY
  const exchange = async (authBytes: Buffer): Promise<Buffer> => {
    if (version === undefined) return channel.askBare(authBytes, timeout)
    const response = await channel.ask("SaslAuthenticate", version, { authBytes }, timeout)
    if (errorName(response.errorCode) === "SASL_AUTHENTICATION_FAILED") throw wrongPassword()
    if (response.errorCode !== 0)
      throw new ConnectionError("denied", `SASL failed with ${errorName(response.errorCode)}`)
    if (response.sessionLifetimeMs > 0) lifetime = response.sessionLifetimeMs
    return response.authBytes
  }
  await sasl.logIn(exchange).catch((error: unknown) => {
    // With bare tokens, a broker can refuse only by closing the connection.
    throw version === undefined && asConnectionError(error).kind === "closedByServer" ? wrongPassword() : error
  })
  return lifetime
}

const noSasl = (): ConnectionError =>
  new ConnectionError("denied", "the server uses no SASL on this port. Set security.protocol to PLAINTEXT or SSL")

function checkHandshake(response: KafkaResponses["SaslHandshake"], mechanism: string): void {
  const error = errorName(response.errorCode)
  if (error === "ILLEGAL_SASL_STATE") throw noSasl()
  if (error === "UNSUPPORTED_SASL_MECHANISM")
    throw new ConnectionError(
      "denied",
      `the server has not enabled ${mechanism}. It offers ${formatMechanisms(response) || "nothing"}`,
    )
  if (response.errorCode !== 0) throw new ConnectionError("denied", `SaslHandshake failed with ${error}`)
}

/** The mechanisms that a server names, as far as they look like names. */
export const formatMechanisms = ({ mechanisms }: KafkaResponses["SaslHandshake"]): string =>
  mechanisms
    .filter((name) => /^[\w-]{1,20}$/.test(name))
    .slice(0, 10)
    .sort()
    .join(", ")
