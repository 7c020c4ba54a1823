import { asConnectionError, ConnectionError } from "../connection-error.ts"
import type { Address, DialOptions } from "../dial.ts"
import { KafkaChannel } from "./channel.ts"
import { errorName } from "./errors.ts"
import { type Api, apis, clientId, type KafkaResponses } from "./messages.ts"

/** The versions of all APIs that a broker has, also of those that we do not know, and the levels of its features. */
export type OfferedVersions = KafkaResponses["ApiVersions"]

export interface NegotiatedChannel {
  readonly channel: KafkaChannel
  readonly offered: OfferedVersions
}

/** The first and the last version that both sides know. */
export function commonVersions(
  { apiKeys }: OfferedVersions,
  api: Api,
): readonly [first: number, last: number] | undefined {
  const { key, versions } = apis[api]
  const theirs = apiKeys.find(({ apiKey }) => apiKey === key)
  if (theirs === undefined) return undefined
  const first = Math.max(versions[0], theirs.minVersion)
  const last = Math.min(versions[1], theirs.maxVersion)
  return first <= last ? [first, last] : undefined
}

/** Connects, and reads the offer of a broker. Every broker knows version 0 of ApiVersions, but only a later one shows features. */
export async function negotiate(address: Address, options: DialOptions): Promise<NegotiatedChannel> {
  const attempt = async (version: number): Promise<NegotiatedChannel | ConnectionError> => {
    const channel = await KafkaChannel.open(address, options)
    try {
      return { channel, offered: await readOffer(channel, version, options.timeout) }
    } catch (error) {
      channel.socket.close()
      return asConnectionError(error)
    }
  }
  let result = await attempt(apis.ApiVersions.versions[1])
  // Some servers close the connection at a version that they do not know, or refuse it in a form of their own.
  if (result instanceof ConnectionError && ["closedByServer", "garbled"].includes(result.kind))
    result = await attempt(0)
  if (result instanceof ConnectionError) throw explainFailure(result, options)
  return result
}

/** A refusal names the versions of ApiVersions that the broker knows (KIP-511), or else version 0 is left. */
async function readOffer(channel: KafkaChannel, version: number, timeout: number): Promise<OfferedVersions> {
  const request = { clientSoftwareName: clientId, clientSoftwareVersion: "1" }
  const response = await channel.ask("ApiVersions", version, request, timeout)
  if (response.errorCode === 0) return response
  if (version === 0) throw new ConnectionError("garbled", `the server returned ${errorName(response.errorCode)}`)
  const theirs = commonVersions(response, "ApiVersions")?.[1] ?? 0
  return readOffer(channel, theirs < version ? theirs : 0, timeout)
}

function explainFailure(failure: ConnectionError, { tls }: DialOptions): ConnectionError {
  if (failure.kind === "denied") return failure
  const need = tls === undefined ? "TLS" : "a client certificate"
  const cause =
    failure.kind === "closedByServer" ? `It is not a Kafka broker, or it needs ${need}` : "It may not be a Kafka broker"
  return new ConnectionError(failure.kind, `ApiVersions failed: ${failure.message}. ${cause}`)
}
