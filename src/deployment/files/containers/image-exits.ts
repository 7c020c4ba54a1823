// Finds the reasons for which the script `configure` of Apache's or Confluent's image exits before Kafka starts. The
// scripts differ a little between releases, so these are doubts.

import type { ContainerReader } from "./container-reader.ts"

const keyFiles = ["KEYSTORE_FILENAME", "KEY_CREDENTIALS", "KEYSTORE_CREDENTIALS"]
const trustFiles = ["TRUSTSTORE_FILENAME", "TRUSTSTORE_CREDENTIALS"]
const deprecated = ["KAFKA_ADVERTISED_PORT", "KAFKA_ADVERTISED_HOST", "KAFKA_HOST", "KAFKA_PORT"]

/**
 * Whether the image's script configures a key store. It looks for `SSL://` in the advertised listeners, so their names
 * decide, and not their protocols.
 */
export const setsUpTls = (reader: ContainerReader): boolean =>
  reader.variable("KAFKA_ADVERTISED_LISTENERS")?.value.includes("SSL://") === true

export function noteImageExits(reader: ContainerReader): void {
  const { image, container } = reader
  const isConfluent = image.family === "confluent"
  const advertised = reader.variable("KAFKA_ADVERTISED_LISTENERS")
  const asksClients = /require|request/.test(reader.variable("KAFKA_SSL_CLIENT_AUTH")?.value ?? "")
  const needed = [
    ...(setsUpTls(reader) ? [...keyFiles, ...(asksClients ? trustFiles : [])] : []).map((name) => `KAFKA_SSL_${name}`),
    ...(/SASL_.*:\/\//.test(advertised?.value ?? "") ? ["KAFKA_OPTS"] : []),
  ].filter((name) => reader.variable(name) === undefined)
  if (needed.length > 0)
    reader.noteGap(
      "start",
      `with these names of listeners, ${image.title} exits unless it gets ${needed.join(", ")}`,
      advertised,
    )
  for (const variable of isConfluent ? deprecated.flatMap((name) => reader.variable(name) ?? []) : [])
    reader.noteGap("start", `${image.title} exits if ${variable.name} is set. Remove it`, variable)
  const folder = isConfluent ? "/etc/kafka" : "/opt/kafka/config"
  if (container.isSealed && !container.mounted.some((mount) => `${folder}/`.startsWith(`${mount.replace(/\/$/, "")}/`)))
    reader.noteGap("start", `${image.title} exits, because it cannot write to ${folder}. Mount a writable volume there`)
}
