/**
 * The server's side of the SASL mechanisms PLAIN and SCRAM. A login is a chain of steps: each takes one token of the
 * client, and returns the reply and the next step.
 */
import { randomBytes } from "node:crypto"
import { cached } from "../../src/support/collections.ts"
import { type ScramHash, saltedPassword, scramProofs } from "./sasl.ts"

/** Takes a client's token. Undefined rejects the client, and a reply without `next` admits it. */
export type SaslStep = (token: string) => { readonly reply: string; readonly next?: SaslStep } | undefined

/** A user of Kafka can have another password for each mechanism. Here, each of them works with all. */
type Passwords = ReadonlyMap<string, readonly string[]>

/** The server's first step of each mechanism. */
export const serverMechanisms = (passwords: Passwords): ReadonlyMap<string, SaslStep> =>
  new Map([
    ["PLAIN", plain(passwords)],
    ["SCRAM-SHA-256", scram("sha256", passwords)],
    ["SCRAM-SHA-512", scram("sha512", passwords)],
  ])

/** RFC 4616. As in Kafka, nobody may act as another user. */
function plain(passwords: Passwords): SaslStep {
  return (token) => {
    const [actsAs, user = "", password = "", surplus] = token.split("\0", 4)
    const isValid = passwords.get(user)?.includes(password) && (actsAs || user) === user && surplus === undefined
    return isValid ? { reply: "" } : undefined
  }
}

/** RFC 5802, without channel binding. */
function scram(hash: ScramHash, passwords: Passwords): SaslStep {
  const salt = randomBytes(18).toString("base64")
  const iterations = 4096
  const keys = new Map<string, Buffer>()
  const keyOf = (password: string): Buffer =>
    cached(keys, password, () => saltedPassword(hash, password, { salt, iterations }))
  return (opening) => {
    // The client's first message is `n,[a=AUTHZID],n=USER,r=NONCE`. The proofs cover `first`, which is the part from `n=USER` on.
    const [, actsAs, first, user = "", clientNonce] =
      /^n,(?:a=([^,]+))?,(n=([^,]+),r=([^,]+)(?:,.*)?)$/s.exec(opening) ?? []
    const valid = passwords.get(user.replaceAll("=2C", ",").replaceAll("=3D", "="))
    if (valid === undefined || (actsAs ?? user) !== user) return undefined
    const nonce = `${clientNonce}${randomBytes(18).toString("hex")}`
    const reply = `r=${nonce},s=${salt},i=${iterations}`
    const next: SaslStep = (closing) => {
      // The client's final message is `c=BINDING,r=NONCE,p=PROOF`. The proofs cover `last`, which is the part before the proof.
      const [, last, echoed, proof] = /^(c=[^,]+,r=([^,]+)(?:,.*)?),p=([^,]+)$/s.exec(closing) ?? []
      const match = valid
        .map((password) => scramProofs(hash, keyOf(password), `${first},${reply},${last}`))
        .find(({ client }) => client === proof)
      // Older librdkafka repeats its own nonce first, which Kafka's ScramSaslServer accepts.
      return echoed?.endsWith(nonce) && match ? { reply: `v=${match.server}` } : undefined
    }
    return { reply, next }
  }
}
