/**
 * Reads certificates and private keys from the stores that a Kafka client's settings can name: PEM, PKCS12, and Java's
 * JKS. Node's TLS takes PEM, so the other formats are decoded here.
 */
import { createHash, createPrivateKey, type KeyObject, X509Certificate } from "node:crypto"
import forge from "node-forge"
import { ByteReader } from "../bytes.ts"

/** The content of a file or a setting with certificates. */
export interface KeyStore {
  readonly certificates: readonly X509Certificate[]
  /** The first private key. Throws if the password is wrong. */
  readonly key: (password: string | undefined) => KeyObject | undefined
}

export type StoreFormat = "PEM" | "JKS" | "JCEKS" | "PKCS12"

/** The content decides, because a `.jks` from Java 9 on is PKCS12. */
export function detectFormat(bytes: Buffer): StoreFormat | undefined {
  const start = bytes.toString("hex", 0, 4)
  if (start === "feedfeed") return "JKS"
  if (start === "cececece") return "JCEKS"
  if (bytes.includes("-----BEGIN ")) return "PEM"
  // PKCS12 is encoded in DER, whose outer sequence begins with the byte 0x30.
  return start.startsWith("30") ? "PKCS12" : undefined
}

/** Each throws if the store is damaged, or if its password is wrong. */
export const storeReaders = { PEM: readPem, JKS: readJks, PKCS12: readPkcs12 } as const

/**
 * PEM in a properties file has lost its line breaks, so each block is wrapped again. A key with a `Proc-Type` header is
 * kept as it is.
 */
function readPem(bytes: Buffer): KeyStore {
  const blocks = [...bytes.toString("latin1").matchAll(/-----BEGIN ([A-Z ]+)-----(.*?)-----END \1-----/gs)]
  const labelled = (label: string): readonly string[] =>
    blocks
      .filter(([, name]) => name?.endsWith(label))
      .map(([whole, name, body = ""]) =>
        body.includes("Proc-Type:") ? whole : `-----BEGIN ${name}-----\n${wrapBase64(body)}\n-----END ${name}-----\n`,
      )
  const [key] = labelled("PRIVATE KEY")
  return {
    certificates: labelled("CERTIFICATE").map((text) => new X509Certificate(text)),
    key: (passphrase = "") => (key === undefined ? undefined : createPrivateKey({ key, passphrase })),
  }
}

const wrapBase64 = (base64: string): string => base64.replaceAll(/\\n|\s/g, "").replaceAll(/.{64}(?=.)/g, "$&\n")

const keyFrom = (pkcs8: Buffer): KeyObject => createPrivateKey({ key: pkcs8, format: "der", type: "pkcs8" })

const encodeDer = (value: forge.asn1.Asn1): Buffer => Buffer.from(forge.asn1.toDer(value).getBytes(), "latin1")

/** Uses node-forge, because Node cannot read a PKCS12 store without a key, nor one with the old ciphers of Java 8. */
function readPkcs12(bytes: Buffer, password = ""): KeyStore {
  const { asn1, pkcs12, pki } = forge
  const store = pkcs12.pkcs12FromAsn1(asn1.fromDer(bytes.toString("latin1")), false, password)
  const bags = store.safeContents.flatMap(({ safeBags }) => safeBags)
  // The library decodes RSA, and leaves other kinds as ASN.1.
  const key = bags.find(({ type }) => type === pki.oids.pkcs8ShroudedKeyBag || type === pki.oids.keyBag)
  return {
    certificates: bags
      .filter(({ type }) => type === pki.oids.certBag)
      .map((bag) => new X509Certificate(encodeDer(bag.cert ? pki.certificateToAsn1(bag.cert) : bag.asn1))),
    key: () => key && keyFrom(encodeDer(key.key ? pki.wrapRsaPrivateKey(pki.privateKeyToAsn1(key.key)) : key.asn1)),
  }
}

/** Java's own format. Its certificates are not encrypted. */
function readJks(bytes: Buffer): KeyStore {
  // The first eight bytes are the magic number and the version. Each entry is a key with its chain (tag 1), or one
  // trusted certificate.
  const from = new ByteReader(bytes.subarray(8))
  const field = (length: "int16" | "int32"): Buffer => from.bytes(from.number(length))
  const certificates: X509Certificate[] = []
  const keys: Buffer[] = []
  for (let entries = from.number("int32"); entries > 0; entries -= 1) {
    const hasKey = from.number("int32") === 1
    field("int16") // alias
    from.bytes(8) // date
    if (hasKey) keys.push(field("int32"))
    for (let left = hasKey ? from.number("int32") : 1; left > 0; left -= 1) {
      field("int16") // "X.509"
      certificates.push(new X509Certificate(field("int32")))
    }
  }
  return { certificates, key: (password = "") => keys[0] && keyFrom(decryptJksKey(keys[0], password)) }
}

/** JKS keeps a salt, the key XOR a chain of SHA-1 digests, and a checksum. With a wrong password, the result is no key. */
function decryptJksKey(info: Buffer, password: string): Buffer {
  const [, octets] = forge.asn1.fromDer(info.toString("latin1")).value as readonly forge.asn1.Asn1[]
  const data = Buffer.from(String(octets?.value), "latin1")
  // Java hashes the password as big-endian UTF-16.
  const secret = Buffer.from(password, "utf16le").swap16()
  let digest: Buffer = data.subarray(0, 20)
  const plain = data.subarray(20, -20).map((byte, at) => {
    if (at % 20 === 0) digest = createHash("sha1").update(secret).update(digest).digest()
    return byte ^ digest.readUInt8(at % 20)
  })
  return Buffer.from(plain)
}
