import { type FoundSecret, findSecretsInWords, splitAtSecrets } from "./secrets/find.ts"
import { findInheritedSecrets } from "./secrets/known.ts"

/**
 * A command as the user can type it: the program, and words that may contain anything. A secret becomes a variable of the
 * shell, as in `DB_PASSWORD="$DB_PASSWORD"`.
 */
export function formatCommandLine(program: string, ...words: readonly string[]): string {
  const secrets = findSecretsInWords(words)
  const variables = new Map<string, string>()
  const formatted = words.map((word, at) => {
    const parts = splitAtSecrets(word, secrets[at] ?? [])
    if (parts.every((part) => typeof part === "string")) return quoteForShell(word)
    if (process.platform === "win32")
      return quoteForShell(
        parts.map((one) => (typeof one === "string" ? one : `%${nameVariable(one, variables)}%`)).join(""),
      )
    return parts
      .map((one) => (typeof one === "string" ? quoteForShell(one) : `"$${nameVariable(one, variables)}"`))
      .join("")
  })
  return [program, ...formatted].join(" ")
}

/** The variable for a secret: one that has it already, or else one that is named like its setting. `taken` has their values. */
function nameVariable(secret: FoundSecret, taken: Map<string, string>): string {
  const own = (secret.name ?? "password")
    .toUpperCase()
    .replaceAll(/[^A-Z\d]+/g, "_")
    .replace(/^[_\d]+/, "")
  const inherited = findInheritedSecrets().flatMap(({ name = "" }) => (/^\w+$/.test(name) ? name : []))
  const holder = [own, ...inherited].find((variable) => process.env[variable] === secret.value)
  if (holder !== undefined) return holder
  for (let number = 1; ; number += 1) {
    const variable = number === 1 ? own : `${own}_${number}`
    if ((taken.get(variable) ?? secret.value) !== secret.value) continue
    taken.set(variable, secret.value)
    return variable
  }
}

/**
 * A word as a shell reads it. On Windows, cmd.exe and PowerShell have only double quotes in common, and Windows programs
 * expect backslashes before a quote to be doubled. Neither shell can be told to leave all signs alone: cmd.exe still
 * replaces `%NAME%` by a variable of that name, and PowerShell `$name`.
 */
export function quoteForShell(word: string, platform: NodeJS.Platform = process.platform): string {
  if (platform !== "win32") return /^[\w./:=,@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
  if (/^[\w./:=\\+-]+$/.test(word)) return word
  return `"${word.replaceAll(/(\\*)"/g, '$1$1\\"').replace(/\\+$/, "$&$&")}"`
}
