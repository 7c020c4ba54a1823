import querystring from "node:querystring"
import { QuorateError } from "../../../support/errors.ts"
import { isMap } from "../../../support/text.ts"
import type { TemplateOptions } from "./placeholders.ts"
import { listCommandWords, listTemplates } from "./placeholders.ts"

/* Finds the passwords and tokens in the options, and masks them in logs, reports and errors. */

/** Replaces the secrets in a text with `***`. */
export type SecretMask = (text: string) => string

/** Only the end of a name counts, because TOKEN_URL and PASSWORD_FILE hold no secret. */
const secretName =
  "(?:password|passwd|passphrase|pwd|(?<![a-z])pass|secret|token|credentials?|[_.-]auth|user[_.-]?info|(?:api|access|account|secret|private|signing|encryption|license)[_.-]?key)"
const secretVariable = new RegExp(`${secretName}$`, "i")
const quotedValue = String.raw`\\?"([^"\n]+?)\\?"|'([^'\n]+)'`
/** Each group captures a secret. */
const secretPatterns: readonly RegExp[] = [
  new RegExp(String.raw`${secretName}\\?["']? *[=:] *(?:${quotedValue}|([^\s"';&]*[^\s"';&,]))`, "gi"),
  new RegExp(String.raw`(?<!\S)-(?!-no-)[\w.-]*${secretName} +(?:${quotedValue}|([^\s"';-][^\s"';]*))`, "gi"),
  /:\/\/[^\s:/@]*:(?!\d+\/)([^\s"']+)@/g,
  /https?:\/\/([^\s:/@]+)@/g,
  /:([^\s:]+)@(?:tcp|unix)\(/g,
  /\b(?:Bearer|Basic) +([\w.~+/=-]+)/g,
  /\bcurl\b.*? (?:-u|--user)[ =]?["']?[^\s:]*:([^\s"']+)/g,
  new RegExp(
    String.raw`\b(?:(?:mysql|mariadb).*? -p|redis-cli.*? -a +|mongo.*? -p +)(?:${quotedValue}|([^\s"';]+))`,
    "g",
  ),
]
/** Switches, small numbers, shell variables and placeholders. */
const notSecret = /^(true|false|yes|no|on|off|none|null|\d{0,3}|\$[A-Z_]+|\$?\{[\w-]+\})$/i
/** A shorter secret occurs in other text by chance, so it is masked only after `=` or `:`. */
const distinctLength = 4

/**
 * The fields of a report that quote the application. Verdicts, property names, plans and paths must stay as they are.
 */
const textFields = [
  "says",
  "story",
  "cure",
  "output",
  "excerpt",
  "line",
  "record",
  "reason",
  "doubts",
  "notes",
  "value",
  "clients",
]

export const findSecretsInText = (text: string): readonly string[] =>
  secretPatterns.flatMap((pattern) => [...text.matchAll(pattern)].flatMap((match) => match.slice(1).filter(Boolean)))

/** The passwords and tokens in the options of a check. */
export function findSecrets(setup: TemplateOptions & { readonly set?: object | undefined }): readonly string[] {
  const words = listCommandWords(setup)
  // An argument is a whole value, even if it has spaces or quotes.
  const flags = words.map((word, at) => {
    const [, name = "", value = words[at + 1] ?? ""] = /^(-(?!-no-)[\w.-]+)(?:=(.*))?$/s.exec(word) ?? []
    return [name, value.startsWith("--") ? "" : value] as const
  })
  const named = [...Object.entries({ ...setup.set, ...setup.env }), ...flags]
  return [
    ...named.filter(([name]) => secretVariable.test(name)).map(([, value]) => `${value}`),
    ...[...listTemplates(setup), ...Object.values(setup.set ?? {}).map(String)].flatMap(findSecretsInText),
  ]
}

/** A program may print a secret as JSON, or as a part of a URL. */
const listSpellings = (secret: string): readonly string[] => [
  secret,
  JSON.stringify(secret).slice(1, -1),
  querystring.escape(secret),
  querystring.unescape(secret),
]

export function createSecretMask(secrets: readonly string[]): SecretMask {
  const spellings = secrets
    .flatMap((secret) => secret.split("\n"))
    .map((line) => line.trim())
    .filter((line) => !notSecret.test(line))
    .flatMap(listSpellings)
    .sort((one, other) => other.length - one.length)
  if (spellings.length === 0) return (text) => text
  const sources = [...new Set(spellings)].map((secret) => {
    const literal = secret.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&")
    return secret.length >= distinctLength ? literal : String.raw`(?<=[=:]["']?)${literal}(?!\w)`
  })
  const pattern = new RegExp(sources.join("|"), "g")
  return (text) => spellings.reduce(maskTruncated, text.replaceAll(pattern, "***"))
}

/** A shortened quotation may end within a secret. */
function maskTruncated(text: string, secret: string): string {
  if (!text.includes("…")) return text
  let masked = text
  for (let length = secret.length - 1; length >= distinctLength; length -= 1)
    masked = masked.replaceAll(`${secret.slice(0, length)}…`, "***…")
  return masked
}

/** Copies a report or a failure, with its texts masked. */
export function maskReport<Report>(report: Report, mask: SecretMask): Report {
  function copy(value: unknown, field: string): unknown {
    if (typeof value === "string") return textFields.includes(field) ? mask(value) : value
    if (Array.isArray(value)) return value.map((item) => copy(item, field))
    if (!isMap(value)) return value
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, copy(item, name)]))
  }
  return copy(report, "") as Report
}

export function maskError(error: unknown, mask: SecretMask): unknown {
  if (!(error instanceof QuorateError)) return error
  const message = mask(error.message)
  return message === error.message ? error : new QuorateError(error.code, message)
}
