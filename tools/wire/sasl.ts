/**
 * The client's side of the SASL mechanisms PLAIN and SCRAM. A mechanism is a function that logs in through `exchange`,
 * which sends one token and returns the server's reply. The server's side (sasl-server.ts) shares the computation of
 * SCRAM's proofs.
 */
import { createHash, createHmac, pbkdf2Sync, randomBytes } from "node:crypto"
import { cached } from "../../src/support/collections.ts"
import type { SaslClient } from "./access.ts"
import { ConnectionError } from "./connection-error.ts"

export interface Credentials {
  readonly username: string
  readonly password: string
}

/** The mechanisms that we have, by their names. */
export const mechanisms = new Map<string, (credentials: Credentials) => SaslClient["logIn"]>([
  ["PLAIN", plain],
  ["SCRAM-SHA-256", (credentials) => scram("sha256", credentials)],
  ["SCRAM-SHA-512", (credentials) => scram("sha512", credentials)],
])

/** RFC 4616. */
function plain({ username, password }: Credentials): SaslClient["logIn"] {
  return async (exchange) => {
    await exchange(Buffer.from(`\0${username}\0${password}`))
  }
}

/** Fewer would make the password easy to guess from the proof. More would let a server keep us busy. */
const iterationsAllowed = { least: 4096, most: 100_000 } as const

export type ScramHash = "sha256" | "sha512"

/** As in Kafka, the password is not normalized. */
export const saltedPassword = (
  hash: ScramHash,
  password: string,
  { salt, iterations }: Omit<Challenge, "nonce">,
): Buffer => pbkdf2Sync(password, Buffer.from(salt, "base64"), iterations, hash === "sha256" ? 32 : 64, hash)

/** What each side sends to show that it knows the salted password, in base64. */
export function scramProofs(hash: ScramHash, salted: Buffer, dialogue: string): Record<"client" | "server", string> {
  const sign = (key: Buffer, text: string): Buffer => createHmac(hash, key).update(text).digest()
  const clientKey = sign(salted, "Client Key")
  const signature = sign(createHash(hash).update(clientKey).digest(), dialogue)
  return {
    client: Buffer.from(clientKey.map((byte, at) => byte ^ signature.readUInt8(at))).toString("base64"),
    server: sign(sign(salted, "Server Key"), dialogue).toString("base64"),
  }
}

/** RFC 5802. */
function scram(hash: ScramHash, { username, password }: Credentials): SaslClient["logIn"] {
  // A test opens thousands of connections, and the salt stays the same.
  const keys = new Map<string, Buffer>()
  return async (exchange) => {
    const say = async (text: string): Promise<string> => (await exchange(Buffer.from(text))).toString()
    const ownNonce = randomBytes(18).toString("hex")
    const first = `n=${username.replaceAll("=", "=3D").replaceAll(",", "=2C")},r=${ownNonce}`
    const reply = await say(`n,,${first}`)
    const challenge = parseChallenge(reply, ownNonce)
    const key = cached(keys, `${challenge.iterations} ${challenge.salt}`, () =>
      saltedPassword(hash, password, challenge),
    )
    // `biws` is the header `n,,` in base64, which says that there is no channel binding.
    const last = `c=biws,r=${challenge.nonce}`
    const proofs = scramProofs(hash, key, `${first},${reply},${last}`)
    // The server replies with `e=` and an error, or with `v=` and its own proof.
    const [verdict = ""] = (await say(`${last},p=${proofs.client}`)).split(",")
    if (verdict.startsWith("e=")) throw wrongPassword()
    if (verdict !== `v=${proofs.server}`)
      throw new ConnectionError("denied", "the server's SCRAM signature is wrong, so it does not know the password")
  }
}

/** It never quotes the server, whose text may repeat what it received. */
export const wrongPassword = (): ConnectionError =>
  new ConnectionError("denied", "the server rejected the user name or the password")

interface Challenge {
  readonly nonce: string
  readonly salt: string
  readonly iterations: number
}

function parseChallenge(reply: string, ownNonce: string): Challenge {
  if (reply.startsWith("e=")) throw wrongPassword()
  const [, nonce = "", salt = "", digits] = /^r=([^,]+),s=([^,]{1,2000}),i=(\d{1,10})(?:,|$)/.exec(reply) ?? []
  if (!nonce.startsWith(ownNonce))
    throw new ConnectionError("denied", "the server's SCRAM challenge does not match our request")
  const iterations = Number(digits)
  const { least, most } = iterationsAllowed
  if (iterations < least || iterations > most)
    throw new ConnectionError(
      "denied",
      `expected ${least} to ${most} SCRAM iterations, the server asks for ${iterations}`,
    )
  return { nonce, salt, iterations }
}
