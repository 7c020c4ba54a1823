import { decode } from "../../../src/support/encoding.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { decodeFile, readBytes } from "../../../src/support/file.ts"

/** Far more than a chain of certificates takes. */
const bytesMax = 2 ** 20

const thenPass = "Then pass --tls-cert server.pem, without --tls-key"

/** The binary formats of certificates and keys, by their first bytes in hexadecimal. A `.jks` from Java 9 on is PKCS12. */
const binaryFormats = [
  {
    start: /^(feedfeed|cececece)/,
    name: "a Java keystore",
    steps: [
      "keytool -importkeystore -srckeystore FILE -destkeystore converted.p12 -deststoretype PKCS12",
      "openssl pkcs12 -in converted.p12 -nodes -out server.pem",
      thenPass,
    ],
  },
  {
    start: /^30(80|81.{2}|82.{4}|83.{6})020103/,
    name: "a PKCS12 keystore",
    steps: ["openssl pkcs12 -in FILE -nodes -out server.pem", thenPass],
  },
  {
    start: /^30/,
    name: "a certificate or key in DER format",
    steps: [
      "A certificate: openssl x509 -inform DER -in FILE -out cert.pem",
      "A key: openssl pkey -inform DER -in FILE -out key.pem",
    ],
  },
]

/** The text of a certificate or a key. For a binary format, the error says how to convert it. */
export function readPemFile(file: string): string {
  const bytes = readBytes(file, bytesMax)
  const head = Buffer.from(bytes).toString("hex", 0, 8)
  const format = binaryFormats.find(({ start }) => start.test(head))
  if (format === undefined || decode(bytes)?.includes("-----BEGIN")) return decodeFile(bytes, file)
  const problem = `${file}: expected PEM, found ${format.name}. Use --tls for a generated certificate, or convert this FILE:`
  throw new QuorateError("BAD_SPEC", [problem, ...format.steps].join("\n  "))
}
