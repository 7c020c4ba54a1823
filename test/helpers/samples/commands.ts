import { fileNameOf, type Sample } from "./read.ts"

/** The shell commands of a sample, each on one line. */
export function listCommands(sample: Sample): readonly string[] {
  if (sample.run !== undefined) return [`npx quorate ${sample.run} ${fileNameOf(sample)}`]
  const lines = sample.text.replaceAll("\\\n", "").split("\n")
  if (sample.language === "console") return lines.slice(0, 1).map((line) => line.replace(/^\$ /, ""))
  return lines.filter((line) => /^[^#]/.test(line))
}

/** Adds options to the first `quorate` command, and to the later ones of the same name. A later option overrides an earlier one. */
export function addOptions(commands: readonly string[], options: string | undefined): readonly string[] {
  const start = /^npx quorate \w+/m.exec(commands.join("\n"))?.[0]
  if (options === undefined || start === undefined) return commands
  return commands.map((line) => (line.startsWith(start) ? line.replace(/(?= (?:--|>|#) |$)/, ` ${options}`) : line))
}

/** The same for TypeScript, where the options go to the last call that ends with an object, as in `f(x, { seed: 1 })`. */
export const addFields = (code: string, fields: string | undefined): string =>
  fields === undefined ? code : code.replace(/^(.*\S) \}\)/s, `$1, ${fields} })`)

/** The arguments of each `quorate` command in a page: in its blocks, and between backticks in its prose. */
export function listQuorateArguments(markdown: string): readonly (readonly string[])[] {
  const lines = markdown.replaceAll("\\\n", "").matchAll(/(?:npx (?:--no )?|`)quorate (\w[^`\n]*)/g)
  return [...lines].map(([, line = ""]) => {
    const words = line.match(/'[^']*'|"[^"]*"|\S+/g) ?? []
    const end = words.findIndex((word) => /^[>|&#]/.test(word))
    return words.slice(0, end < 0 ? undefined : end).map((word) => word.replace(/^(['"])(.*)\1$/, "$2"))
  })
}
