import { type Override, parseOverride } from "../../formats/spec/overrides.ts"
import { QuorateError } from "../../support/errors.ts"

/** The values of `--set`. Without an equals sign, the words after it are probably the value, and the message says so. */
export function parseSetOptions(texts: readonly string[] = [], args: readonly string[] = []): readonly Override[] {
  return texts.map((text) => {
    if (text.includes("=")) return parseOverride(text)
    const [path = "", written = ""] = text.split(/:\s*/, 2)
    const value = written || valueAfter(text, args)
    const meant = value === "" ? ", such as --set kafka.brokers=3" : `; write --set ${path}=${value}`
    throw new QuorateError("USAGE", `--set ${text}: expected path.to.key=value, found no =${meant}`)
  })
}

/** The next word of the command line, except a lone `=` and another option. */
function valueAfter(text: string, args: readonly string[]): string {
  const [next = ""] = args.slice(args.indexOf(text) + 1).filter((word) => word !== "=")
  return next.startsWith("--") ? "" : next.replace(/^=/, "")
}
