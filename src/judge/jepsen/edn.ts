import { parseEDNString } from "edn-data"
import { type Syntax, unclosed } from "../read/event-text.ts"

/** Whether a text is EDN and not JSON: its first word is a keyword, a comment or a tag. */
export function isEdn(lines: Iterable<string>): boolean {
  for (const line of lines) {
    const [first] = /[^[({\s]/.exec(line) ?? []
    if (first !== undefined) return /[:;#]/.test(first)
  }
  return false
}

/** The notation of Clojure, in which Jepsen saves `history.edn`. Keywords become texts. */
export const edn: Syntax = {
  event: "operation in EDN",
  parse(text) {
    if (unclosed(text) !== 0) throw new Error("a bracket or a text has no beginning or no end")
    return parseEDNString(text, {
      mapAs: "object",
      setAs: "array",
      listAs: "array",
      keywordAs: "string",
      symbolAs: "string",
      charAs: "string",
      tagHandlers: { "jepsen.history.Op": (operation: unknown) => operation },
    })
  },
  isComment: (line) => line.trimStart().startsWith(";"),
}
