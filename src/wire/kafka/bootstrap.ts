import type { Address } from "../dial.ts"
import { Trouble } from "../trouble.ts"
import { Connection, type OpenOptions } from "./connection.ts"
import { enabledIn } from "./log-in.ts"
import type { Answers } from "./messages.ts"

export interface Contact {
  readonly connection: Connection
  /** The brokers. It need not have any topic. */
  readonly metadata: Answers["Metadata"]
}

/** The first contact with a cluster. A broker that needs SASL answers ApiVersions, so only this can tell. Throws `Trouble`. */
export async function bootstrap(address: Address, options: OpenOptions): Promise<Contact> {
  const connection = await Connection.open(address, options)
  const metadata = await connection.call("Metadata", { topics: [], allowAutoTopicCreation: false })
  if (typeof metadata !== "string") return { connection, metadata }
  const { trouble } = connection
  connection.close()
  if (trouble === undefined)
    throw new Trouble(
      "denied",
      "the server offers no Metadata. If this is the port of a controller, use that of a broker",
    )
  const mayNeedSasl = trouble.kind === "closedByServer" && options.access?.sasl === undefined
  const mechanisms = mayNeedSasl ? await mechanismsAt(address, options) : ""
  if (mechanisms === "") throw new Trouble(trouble.kind, `Metadata failed: ${trouble.message}`)
  const protocol = options.access?.tls === undefined ? "SASL_PLAINTEXT" : "SASL_SSL"
  throw new Trouble("denied", `the server needs SASL (${mechanisms}). Set security.protocol to ${protocol}`)
}

/** A handshake names the enabled mechanisms, whichever one it asks for. */
async function mechanismsAt(address: Address, options: OpenOptions): Promise<string> {
  const connection = await Connection.open(address, options)
  const answer = await connection.call("SaslHandshake", { mechanism: "PLAIN" })
  connection.close()
  return typeof answer === "string" ? "" : enabledIn(answer)
}
