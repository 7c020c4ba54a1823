/** A command as the user can type it: the program, and words that may contain anything. */
export const formatCommandLine = (program: string, ...words: readonly string[]): string =>
  [program, ...words.map((word) => quoteForShell(word))].join(" ")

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
