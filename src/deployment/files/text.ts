import { decode } from "../../support/encoding.ts"
import { decodeFile } from "../../support/file.ts"
import { findSecretsInText } from "../../support/secrets/find.ts"
import { rememberSecrets } from "../../support/secrets/known.ts"

/**
 * The text of an input. Invalid UTF-8 is tolerated, because properties files may have comments in Latin-1. `decodeFile`
 * is reached only for a binary file, and throws the error for it. The secrets in the text are masked in all later
 * output.
 */
export function decodeInput(bytes: Uint8Array, file: string): string {
  const text = decode(bytes) ?? decodeFile(bytes, file)
  rememberSecrets(findSecretsInText(text))
  return text
}
