/** Generates TLS certificates for Quorate's own test servers, signed by a CA that exists only in this process. */
import { generateKeyPair, randomBytes } from "node:crypto"
import { isIP } from "node:net"
import { promisify } from "node:util"
import forge from "node-forge"

const { pki } = forge
const dayMs = 86_400_000

interface Identity {
  readonly certificate: forge.pki.Certificate
  readonly key: string
}

/** RSA keys are slow to generate, so a process has one CA and one server key. The CA's key never leaves its memory. */
let shared: Promise<readonly [authority: Identity, serverKey: string]> | undefined

/** A server certificate for some host names and IP addresses, with its key and its CA, as PEM text. */
export async function generateCertificate(hosts: readonly string[]): Promise<Record<"cert" | "key" | "ca", string>> {
  shared ??= Promise.all([newKey().then(newAuthority), newKey()])
  const [authority, key] = await shared
  // In `subjectAltName`, type 7 is an IP address, and type 2 a DNS name.
  const extensions = [
    {
      name: "subjectAltName",
      altNames: hosts.map((host) => (isIP(host) ? { type: 7, ip: host } : { type: 2, value: host })),
    },
    { name: "extKeyUsage", serverAuth: true },
    { name: "authorityKeyIdentifier", keyIdentifier: authority.certificate.generateSubjectKeyIdentifier().getBytes() },
  ]
  const { certificate } = certify("Quorate test server", key, extensions, authority)
  return { key, cert: pki.certificateToPem(certificate), ca: pki.certificateToPem(authority.certificate) }
}

async function newKey(): Promise<string> {
  const { privateKey } = await promisify(generateKeyPair)("rsa", { modulusLength: 2048 })
  return `${privateKey.export({ type: "pkcs8", format: "pem" })}`
}

const newAuthority = (key: string): Identity =>
  certify("Quorate test CA", key, [
    { name: "basicConstraints", critical: true, cA: true },
    { name: "keyUsage", critical: true, keyCertSign: true },
  ])

function certify(name: string, key: string, extensions: readonly object[], issuer?: Identity): Identity {
  const certificate = pki.createCertificate()
  const signer = issuer ?? { certificate, key }
  const { n, e } = pki.privateKeyFromPem(key)
  certificate.publicKey = pki.setRsaPublicKey(n, e)
  // The first byte keeps the serial number positive.
  certificate.serialNumber = `01${randomBytes(15).toString("hex")}`
  // The clock of a container may be behind.
  certificate.validity = { notBefore: new Date(Date.now() - dayMs), notAfter: new Date(Date.now() + 365 * dayMs) }
  certificate.setSubject([{ name: "commonName", value: name }])
  certificate.setIssuer(signer.certificate.subject.attributes)
  certificate.setExtensions([...extensions, { name: "subjectKeyIdentifier" }])
  certificate.sign(pki.privateKeyFromPem(signer.key), forge.md.sha256.create())
  return { certificate, key }
}
