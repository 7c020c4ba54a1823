import { isUtf8 } from "node:buffer"
import { getBOMEncoding, legacyHookDecode } from "@exodus/bytes/encoding-lite.js"

/**
 * The encoding of a file, by its byte order mark. Histories and traces in UTF-16 without that mark must open too. They begin with
 * an ASCII character, so one of their first two bytes is zero.
 */
export const findEncoding = (bytes: Uint8Array): string =>
  getBOMEncoding(bytes) ?? (bytes[0] === 0 ? "utf-16be" : bytes[1] === 0 ? "utf-16le" : "utf-8")

/**
 * The text of a file, with lines that end in LF. Undefined for a binary file. A letter of another encoding, such as
 * Latin-1, becomes U+FFFD.
 */
export function decode(bytes: Uint8Array): string | undefined {
  const text = legacyHookDecode(bytes, findEncoding(bytes))
  return text.includes("\0") ? undefined : text.replaceAll(/\r\n?/g, "\n")
}

/**
 * Whether the bytes are valid in their encoding. If so, a U+FFFD in the decoded text is in the file itself, and marks no error. Of
 * UTF-16, only the length is checked.
 */
export const isWellEncoded = (bytes: Uint8Array): boolean =>
  findEncoding(bytes) === "utf-8" ? isUtf8(bytes) : bytes.length % 2 === 0
