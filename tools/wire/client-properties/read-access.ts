import type { ClientSecurity } from "../access.ts"
import { readSasl } from "./credentials.ts"
import { type ClientProperties, ClientSettings, type EnvironmentVariables } from "./settings.ts"
import { readTls } from "./tls.ts"

export interface ClientSecurityWithNotes {
  readonly access: ClientSecurity
  /** Sentences for a report. They name keys, and no values. */
  readonly notes: readonly string[]
}

const protocols = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"]

/** Reads the settings of Java's client and of librdkafka for TLS and SASL. An error is a `QuorateError`. */
export function readAccess(
  system: "kafka" | "zookeeper",
  properties: ClientProperties = {},
  environment: EnvironmentVariables = process.env,
): ClientSecurityWithNotes {
  // The variables are named after Kafka, and must not turn on TLS for ZooKeeper.
  const settings = new ClientSettings(properties, system === "kafka" ? environment : {})
  const protocol = settings.get("security.protocol")?.toUpperCase() ?? "PLAINTEXT"
  const allowed = protocols.filter((one) => system === "kafka" || !one.startsWith("SASL"))
  if (!allowed.includes(protocol)) throw settings.errorAt("security.protocol", `expected one of ${allowed.join(", ")}`)
  const access = {
    tls: protocol.endsWith("SSL") ? readTls(settings) : undefined,
    sasl: protocol.startsWith("SASL") ? readSasl(settings) : undefined,
  }
  return { access, notes: settings.notes() }
}
