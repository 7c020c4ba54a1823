// The secrets that this thread has seen: in the environment, on the command line, and in files and options. Errors, printed
// lines, pages and JUnit files are masked with them, so no command has to think of it.

import { type FoundSecret, findSecretsInData } from "./find.ts"
import { createSecretMask, maskData, type SecretMask } from "./mask.ts"

/** Only so many secrets of one input are remembered. An input with more is data, such as records that each have a token. */
const perInputMax = 200

const secrets = new Set<string>()
let mask: SecretMask | undefined

const listValues = (found: readonly FoundSecret[]): readonly string[] =>
  found.flatMap(({ value, longest = value }) => [value, longest])

export function rememberSecrets(found: readonly FoundSecret[]): void {
  const before = secrets.size
  for (const value of listValues(found.slice(0, perInputMax))) secrets.add(value)
  if (secrets.size > before) mask = undefined
}

/** A page runs in a browser, which has no environment. */
export const findInheritedSecrets = (): readonly FoundSecret[] => findSecretsInData({ ...globalThis.process?.env })

/** Masks a text that Quorate has written. */
export function maskSecrets(text: string): string {
  if (mask === undefined) {
    rememberSecrets(findInheritedSecrets())
    // Quorate quotes a secret only beside its name. So with `own`, a common word such as `kafka` is masked only there, and with
    // `foreign` also elsewhere.
    mask = createSecretMask(secrets, "own")
  }
  return mask(text)
}

/** The mask for the output of a program that Quorate starts, and that gets these secrets and the environment. */
export function createForeignMask(given: readonly FoundSecret[]): SecretMask {
  const inherited = findInheritedSecrets()
  rememberSecrets(given)
  rememberSecrets(inherited)
  return createSecretMask(listValues([...given, ...inherited]), "foreign")
}

/** Like `maskSecrets`, for a text that may be a JSON document, which stays valid. */
export function maskOutput(text: string): string {
  const masked = maskSecrets(text)
  if (masked === text || !/^[{[]/.test(text)) return masked
  try {
    return JSON.stringify(maskData(JSON.parse(text), maskSecrets), null, text.includes("\n") ? 2 : 0)
  } catch {
    return masked
  }
}
