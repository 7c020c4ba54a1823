import { detectEncoding } from "../../support/encoding.ts"
import { decodeFile } from "../../support/file.ts"
import { findSecretsInText } from "../../support/secrets/find.ts"
import { rememberSecrets } from "../../support/secrets/known.ts"

const ofServer = /^(?:broker\.id|node\.id|process\.roles|zookeeper\.connect|log\.dirs|tickTime|dataDir) *=/m

/** The text of an input. Properties may also be in Latin-1, which is the encoding that `java.util.Properties` reads. */
export function decodeInput(bytes: Uint8Array, file: string): string {
  const text = decodeText(bytes, file)
  rememberSecrets(findSecretsInText(text))
  return text
}

function decodeText(bytes: Uint8Array, file: string): string {
  try {
    return decodeFile(bytes, file)
  } catch (error) {
    if (detectEncoding(bytes) !== "utf-8") throw error
    const text = Buffer.from(bytes).toString("latin1")
    if (!/\.(properties|cfg)$/.test(file) && !ofServer.test(text)) throw error
    return decodeFile(Buffer.from(text.replace(/^ï»¿/, "")), file)
  }
}
