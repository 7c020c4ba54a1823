// Replaces given secrets in texts and in data, however they are escaped, wrapped or cut.

import { isPlainRecord } from "../collections.ts"
import { hidden, isSecretName, pieceLength, secretName } from "./find.ts"

/** Replaces the secrets in a text with `***`. */
export type SecretMask = (text: string) => string

/**
 * Who has written a text. Quorate quotes a secret only beside its name, so in its `own` text a password such as `kafka` or
 * `1234` is masked only there. A `foreign` program may print one anywhere.
 */
type Author = "own" | "foreign"

/** A shorter secret occurs in any text by chance. */
const shortest = 4
const pieces = new RegExp(`.{1,${pieceLength}}`, "gu")

/** Whether no word, number or name in a result is likely to equal it, as `kafka`, `20000` or `orders-0` can. */
const isDistinctive = (secret: string): boolean =>
  secret.length >= 12 || (secret.length >= 6 && !/^(?:[A-Z]?[a-z]+|[A-Z]+|[\d.]+|[A-Za-z]+-[\d.]+)$/.test(secret))

/** A lookbehind for the name of a secret, as in `password=…`, or in an error message of the form `password: expected …, found …`. */
const afterName = String.raw`(?<=${anyCase(secretName)}(?:\\?["']? *[=: ] *|: .{0,200}\bfound )\\?["']?)`

/** Lets the letters of a pattern match in either case, outside its character classes. The flag `i` would apply to the secret too. */
function anyCase(source: string): string {
  return source.replaceAll(/\[[^\]]*\]|[a-z]/g, (part) => (part.length > 1 ? part : `[${part}${part.toUpperCase()}]`))
}

/**
 * The pattern for all spellings of a secret. A sign may be escaped for JSON, a shell, a URL or HTML, and a space may have become a
 * line break.
 */
function spell(secret: string): string {
  return secret.replaceAll(/\s+|[^A-Za-z\d]/gu, (sign) => {
    if (sign.trim() === "") return String.raw`(?:\s|\\[nt]|%20|\+)+`
    const literal = sign.replace(/[$()*+.?[\\\]^{|}]/, "\\$&")
    const inUrl = [...new TextEncoder().encode(sign)].map((byte) => `%${anyCase(byte.toString(16).padStart(2, "0"))}`)
    const inShell = sign === "'" ? String.raw`'\\{1,2}''|` : ""
    return String.raw`(?:${inShell}&#?\w{2,7};|${inUrl.join("")}|(?:\\{1,2}u[\dA-Fa-f]{4}){${sign.length}}|\\{0,3}${literal})`
  })
}

/**
 * A secret that is unlikely to occur by chance is masked anywhere. In a foreign text, so is any other of `shortest` characters or
 * more, though a short one not within a longer word. The rest are masked only after their name, or between the `:` and the `@` of
 * a URL.
 */
function toPattern(secret: string, author: Author): string {
  const source = spell(secret)
  if (isDistinctive(secret) || (author === "foreign" && secret.length >= 2 * shortest)) return source
  if (author === "foreign" && secret.length >= shortest) return `(?<![A-Za-z])${source}(?![A-Za-z])`
  // The first lookahead only saves time.
  return String.raw`(?=${source})(?:${afterName}${source}(?![\w-]|\.\w)|(?<=\w:)${source}(?=@))`
}

function decodeUrlPart(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/**
 * Masks one secret. Its pattern is slow to compile, so that waits for a text with all of the secret's letters and digits, which no
 * escape changes.
 */
function maskOne(secret: string, author: Author): SecretMask {
  const letters = secret.split(/[^A-Za-z\d]+/)
  let pattern: RegExp | undefined
  return (text) => {
    if (!letters.every((run) => text.includes(run))) return text
    pattern ??= new RegExp(toPattern(secret, author), "g")
    return text.replaceAll(pattern, hidden)
  }
}

export function createSecretMask(secrets: Iterable<string>, author: Author): SecretMask {
  const parts = [...secrets]
    .flatMap((secret) => [secret, decodeUrlPart(secret)])
    .flatMap((secret) => secret.match(pieces) ?? [])
    .map((part) => part.trim())
    .filter((part) => part !== "" && part !== hidden)
  const sorted = [...new Set(parts)].sort((one, other) => other.length - one.length)
  if (sorted.length === 0) return (text) => text
  const masks = sorted.map((secret) => maskOne(secret, author))
  const cuttable = sorted.filter((secret) => author === "foreign" || isDistinctive(secret))
  return (text) =>
    maskTruncated(
      masks.reduce((masked, mask) => mask(masked), text),
      cuttable,
    )
}

/** A shortened quotation may end within a secret. */
function maskTruncated(text: string, secrets: readonly string[]): string {
  if (!text.includes("…")) return text
  const maskEnd = (part: string): string => {
    for (const secret of secrets)
      for (let length = secret.length - 1; length >= shortest; length -= 1)
        if (part.endsWith(secret.slice(0, length))) return part.slice(0, -length) + hidden
    return part
  }
  return text
    .split("…")
    .map((part, index, all) => (index < all.length - 1 ? maskEnd(part) : part))
    .join("…")
}

/** Programs read these fields, which hold only Quorate's own words. */
const ownWords = new Set(["verdict", "outcome", "kind", "property", "because", "loss", "accept", "build"])
/**
 * These parts of a report are read back, as `merge` reads a `shard`, so they must stay as they are. They are written without
 * secrets.
 */
const storedParts = new Set(["plan", "shard"])

/** Copies plain data with its texts masked. Keys, numbers and the structure stay. `mask` also gets the nearest key. */
export function maskData<T>(data: T, mask: (text: string, field: string) => string): T {
  function copy(value: unknown, field: string): unknown {
    if (typeof value === "string" ? ownWords.has(field) : storedParts.has(field)) return value
    if (typeof value === "string")
      // A short secret is masked only after its name, so the value gets such a prefix while it is masked.
      return isSecretName(field) ? mask(`password=${value}`, field).replace(/^.*?=/, "") : mask(value, field)
    if (Array.isArray(value)) return value.map((item) => copy(item, field))
    if (!isPlainRecord(value)) return value
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, copy(item, name)]))
  }
  return copy(data, "") as T
}
