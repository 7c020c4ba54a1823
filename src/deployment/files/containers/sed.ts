// Parses the simple `sed` scripts with which start commands edit a configuration file.

/** One simple command of `sed`: `s/pattern/text/` or `/pattern/d`. */
export interface SedReplacement {
  readonly pattern: RegExp
  /** Absent if the line is deleted. */
  readonly text?: string
}

/**
 * The patterns that are understood: a plain text, in which a dot is any character. Before it may stand `^`, `.*` or an
 * optional `#`, and after it `.*` or digits.
 */
const simple =
  /^(\^?\.\*|\^)?(#\*|#\\\?)?((?:[\w=:@,/#%<> -]|\\[./$]|\.(?!\*)|\$\{\w+\}|\$(?=\w)|\{\{|\}\}){1,200})(\.\*|\[0-9\](?:\*|\\\+))?(\$?)$/

/** The commands in a script of `sed`. Undefined unless all of them are simple. */
export function parseSedScript(script: string): readonly SedReplacement[] | undefined {
  const command =
    /\s*(?:s([^\w\s\\])((?:\\.|(?!\1)[^\\\n])*)\1((?:\\.|(?!\1)[^\\\n])*)\1(g?)|\/([^/\n]*)\/d)\s*(?:;|$)/my
  const found: SedReplacement[] = []
  if (script.length > 10_000) return undefined
  while (command.lastIndex < script.trimEnd().length) {
    const [all, , searched, text, flag, deleted] = command.exec(script) ?? []
    const [, start = "", comment, plain, rest = "", end = ""] = simple.exec(searched ?? deleted ?? "") ?? []
    // `&` and `\1` stand for parts of the line.
    if (all === undefined || plain === undefined || /&|\\[^n./|#:@,]/.test(text ?? "")) return undefined
    const source = [
      start.includes("*") ? "^.*" : start,
      comment && (comment === "#*" ? "#{0,9}" : "#?"),
      plain.replaceAll(/(?<!\\)[${}]/g, "\\$&"),
      rest.replace("\\", ""),
      end,
    ].join("")
    found.push({
      pattern: new RegExp(source, flag),
      ...(text !== undefined && { text: text.replaceAll(/\\(.)/g, (_, sign) => (sign === "n" ? "\n" : sign)) }),
    })
  }
  return found
}
