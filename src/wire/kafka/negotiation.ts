import type { Address, DialOptions } from "../dial.ts"
import { asTrouble, Trouble } from "../trouble.ts"
import { Channel } from "./channel.ts"
import { errorName } from "./errors.ts"
import { type Answers, type Api, apis, clientId } from "./messages.ts"

/** The versions of all APIs that a broker has, also of those that we do not know, and the levels of its features. */
export type Offered = Answers["ApiVersions"]

export interface Negotiated {
  readonly channel: Channel
  readonly offered: Offered
}

/** The first and the last version that both sides know. */
export function commonVersions({ apiKeys }: Offered, api: Api): readonly [first: number, last: number] | undefined {
  const { key, versions } = apis[api]
  const theirs = apiKeys.find(({ apiKey }) => apiKey === key)
  if (theirs === undefined) return undefined
  const first = Math.max(versions[0], theirs.minVersion)
  const last = Math.min(versions[1], theirs.maxVersion)
  return first <= last ? [first, last] : undefined
}

/** Connects, and reads the offer of a broker. Every broker knows version 0 of ApiVersions, but only a later one shows features. */
export async function negotiate(address: Address, options: DialOptions): Promise<Negotiated> {
  const attempt = async (version: number): Promise<Negotiated | Trouble> => {
    const channel = await Channel.open(address, options)
    try {
      return { channel, offered: await readOffer(channel, version, options.timeout) }
    } catch (error) {
      channel.socket.close()
      return asTrouble(error)
    }
  }
  let result = await attempt(apis.ApiVersions.versions[1])
  // Some servers close the connection at a version that they do not know, or refuse it in a form of their own.
  if (result instanceof Trouble && ["closedByServer", "garbled"].includes(result.kind)) result = await attempt(0)
  if (result instanceof Trouble) throw explained(result, options)
  return result
}

/** A refusal names the versions of ApiVersions that the broker knows (KIP-511), or else version 0 is left. */
async function readOffer(channel: Channel, version: number, timeout: number): Promise<Offered> {
  const request = { clientSoftwareName: clientId, clientSoftwareVersion: "1" }
  const answer = await channel.ask("ApiVersions", version, request, timeout)
  if (answer.errorCode === 0) return answer
  if (version === 0) throw new Trouble("garbled", `the server returned ${errorName(answer.errorCode)}`)
  const theirs = commonVersions(answer, "ApiVersions")?.[1] ?? 0
  return readOffer(channel, theirs < version ? theirs : 0, timeout)
}

function explained(trouble: Trouble, { tls }: DialOptions): Trouble {
  if (trouble.kind === "denied") return trouble
  const need = tls === undefined ? "TLS" : "a client certificate"
  const cause =
    trouble.kind === "closedByServer" ? `It is not a Kafka broker, or it needs ${need}` : "It may not be a Kafka broker"
  return new Trouble(trouble.kind, `ApiVersions failed: ${trouble.message}. ${cause}`)
}
