import { ConnectionError } from "../connection-error.ts"
import type { Address } from "../dial.ts"
import { KafkaConnection, type KafkaConnectOptions } from "./connection.ts"
import { formatMechanisms } from "./log-in.ts"
import type { KafkaResponses } from "./messages.ts"

export interface BootstrapResult {
  readonly address: Address
  readonly connection: KafkaConnection
  readonly metadata: KafkaResponses["Metadata"]
}

interface BootstrapOptions extends KafkaConnectOptions {
  /** Whether the metadata must have all topics. */
  readonly listsTopics: boolean
}

/**
 * Connects to one address, and fetches the cluster's metadata. A broker that needs SASL responds to ApiVersions and
 * closes the connection at the next request, so a missing login shows only here. Throws `ConnectionError`.
 */
export async function bootstrap(
  address: Address,
  options: BootstrapOptions,
  maxVersion?: number,
): Promise<BootstrapResult> {
  const connection = await KafkaConnection.open(address, options)
  // The request names no topic, so it creates none. Null asks for all topics, and an empty list for none. Version 0 has
  // no null, and its empty list asks for all.
  const topics = options.listsTopics && connection.versionOf("Metadata") !== 0 ? null : []
  const metadata = await connection.call("Metadata", { topics }, { maxVersion })
  if (typeof metadata !== "string" && metadata.brokers.length > 0) return { address, connection, metadata }
  const { failure } = connection
  connection.close()
  if (typeof metadata !== "string") throw new ConnectionError("unreachable", "the server knows no broker yet")
  if (failure === undefined)
    throw new ConnectionError(
      "denied",
      "the server offers no Metadata. If this is the port of a controller, use that of a broker",
    )
  // Some servers write the newest versions wrongly. Version 8 is the last without tagged fields.
  if (failure.kind === "garbled" && maxVersion === undefined && connection.versionOf("Metadata", 8) !== undefined)
    return bootstrap(address, options, 8)
  const mayNeedSasl = failure.kind === "closedByServer" && options.access?.sasl === undefined
  const mechanisms = mayNeedSasl ? await fetchMechanisms(address, options) : ""
  if (mechanisms === "") throw new ConnectionError(failure.kind, `Metadata failed: ${failure.message}`)
  const protocol = options.access?.tls === undefined ? "SASL_PLAINTEXT" : "SASL_SSL"
  throw new ConnectionError("denied", `the server needs SASL (${mechanisms}). Set security.protocol to ${protocol}`)
}

/** A handshake names the enabled mechanisms, whichever one it asks for. */
async function fetchMechanisms(address: Address, options: KafkaConnectOptions): Promise<string> {
  const connection = await KafkaConnection.open(address, options)
  const response = await connection.call("SaslHandshake", { mechanism: "PLAIN" })
  connection.close()
  return typeof response === "string" ? "" : formatMechanisms(response)
}
