/**
 * Builds Node's TLS settings from a Kafka client's properties. It accepts the keys of the Java client and those of
 * librdkafka. Each error names the setting that is at fault.
 */
import type { KeyObject, X509Certificate } from "node:crypto"
import { existsSync, readdirSync, statSync } from "node:fs"
import { join, resolve } from "node:path"
import { createSecureContext, type SecureContextOptions } from "node:tls"
import type { TlsSettings } from "../dial.ts"
import { detectFormat, type KeyStore, storeReaders } from "./key-store.ts"
import { type ClientSettings, readSmallFile } from "./settings.ts"

/** The keys of Java's client come first, and then those of librdkafka. */
const keys = {
  trusted: ["ssl.truststore.location", "ssl.truststore.certificates", "ssl.ca.location", "ssl.ca.pem"],
  key: ["ssl.keystore.location", "ssl.keystore.key", "ssl.key.location", "ssl.key.pem"],
  chain: ["ssl.keystore.certificate.chain", "ssl.certificate.location", "ssl.certificate.pem"],
} as const

/** Whom the client trusts, and its own certificate if it has one. */
export function readTls(settings: ClientSettings): TlsSettings {
  const options = { ...readTrustStore(settings), ...readIdentity(settings) }
  const algorithm = settings.written("ssl.endpoint.identification.algorithm")?.toLowerCase()
  try {
    return {
      context: createSecureContext(options),
      checksCertificate: settings.get("enable.ssl.certificate.verification")?.toLowerCase() !== "false",
      checksHost: algorithm !== "" && algorithm !== "none",
    }
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw settings.errorAt("security.protocol", `TLS rejects the key or a certificate (${code})`)
  }
}

/** Without a setting, Node's own list of authorities applies. */
function readTrustStore(settings: ClientSettings): SecureContextOptions {
  const name = settings.firstOf(...keys.trusted)
  // In librdkafka, `probe` means the system's certificates.
  if (name === undefined || settings.get(name) === "probe") return {}
  const { certificates } = readStore(name, settings)
  if (certificates.length === 0) throw settings.errorAt(name, "expected a certificate, found none")
  return { ca: certificates.map(String) }
}

function readIdentity(settings: ClientSettings): SecureContextOptions {
  const name = settings.firstOf(...keys.key)
  const chainName = settings.firstOf(...keys.chain)
  if (name === undefined && chainName !== undefined)
    throw settings.errorAt(chainName, "expected its key too, in ssl.keystore.key or ssl.key.location")
  if (name === undefined) return {}
  const store = readStore(name, settings)
  const key = readKey(store, name, settings)
  const { certificates } = chainName === undefined ? store : readStore(chainName, settings)
  const own = certificates.find((one) => one.checkPrivateKey(key))
  if (own === undefined) throw settings.errorAt(chainName ?? name, "expected a certificate for the key, found none")
  return { key: key.export({ type: "pkcs8", format: "pem" }), cert: buildChain(own, certificates).join("") }
}

/** A store may hold other certificates too, in any order. */
function buildChain(first: X509Certificate, all: readonly X509Certificate[]): readonly X509Certificate[] {
  const others = all.filter(({ fingerprint256 }) => fingerprint256 !== first.fingerprint256)
  const issuer = others.find((one) => first.checkIssued(one))
  return issuer === undefined ? [first] : [first, ...buildChain(issuer, others)]
}

function readKey(store: KeyStore, name: string, settings: ClientSettings): KeyObject {
  let key: KeyObject | undefined
  try {
    key = store.key(settings.get("ssl.key.password") ?? settings.get("ssl.keystore.password"))
  } catch {
    throw settings.errorAt(name, "the private key cannot be read. Check ssl.key.password")
  }
  if (key === undefined) throw settings.errorAt(name, "expected a private key, found none")
  return key
}

const convert = "keytool -importkeystore -srckeystore FILE -destkeystore store.p12 -deststoretype PKCS12"

/** The store in a setting, or in the file that it names. */
function readStore(name: string, settings: ClientSettings): KeyStore {
  const bytes = name.endsWith(".location") ? readLocation(name, settings) : Buffer.from(settings.get(name) ?? "")
  const family = /^ssl\.(trust|key)store/.exec(name)?.[0]
  // The content decides the format. The type is read only to mark it as used, so that no note reports it.
  if (family !== undefined) settings.get(`${family}.type`)
  const format = detectFormat(bytes)
  if (format === undefined || format === "JCEKS")
    throw settings.errorAt(
      name,
      `expected PEM, PKCS12 or JKS. To convert another type of Java keystore, run: ${convert}`,
    )
  const password = family && settings.get(`${family}.password`)
  try {
    return storeReaders[format](bytes, password)
  } catch {
    const hint = `. Check ${family ?? "ssl.truststore"}.password, or convert it to PEM: openssl pkcs12 -in FILE -out store.pem`
    throw settings.errorAt(name, `this ${format} cannot be read${format === "PKCS12" ? hint : ""}`)
  }
}

/** A relative path begins in the working directory as in Kafka, or else beside the settings. A folder holds PEM files. */
function readLocation(name: string, settings: ClientSettings): Buffer {
  const written = settings.get(name) ?? ""
  const path = existsSync(written) ? written : resolve(settings.folder, written)
  const read = (file: string): Buffer => readSmallFile(file, (message) => settings.errorAt(name, message))
  if (!existsSync(path) || !statSync(path).isDirectory()) return read(path)
  const files = readdirSync(path).map((file) => join(path, file))
  return Buffer.concat(files.filter((file) => /\.(pem|crt|\d)$/.test(file) && existsSync(file)).map(read))
}
