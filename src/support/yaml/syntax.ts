import { isControl } from "./guard.ts"
import { loadYaml } from "./library.ts"
import { strayPatterns } from "./stray-text.ts"

/** What the YAML parser says of a text that it cannot read. */
interface SyntaxError {
  readonly code: string
  readonly message: string
  readonly pos: readonly [number, number]
}

/** What is wrong with a text, and how far into it. */
interface SyntaxProblem {
  readonly offset: number
  readonly says: string
}

/** A line of a text: how far into the text it begins, and what is on it. */
interface Line {
  readonly start: number
  readonly text: string
}

/**
 * The cause of a syntax error, for somebody who does not know YAML. The parser says where it gave up and by which of its
 * own rules; people want to know what they typed wrong, which may be on the next line or many lines above.
 */
export function explainSyntax(text: string, { code, message, pos }: SyntaxError): SyntaxProblem {
  const lines = splitLines(text)
  const index = lines.findLastIndex(({ start }) => start <= pos[0])
  const own = phrases[code]
  const phrase = own === undefined ? null : { offset: pos[0], says: own }
  const found = findStrayText(lines[index]) ?? phrase ?? findUnclosed(text, pos[0]) ?? explainByCode(code, lines, index)
  if (found !== null) return found
  return { offset: pos[0], says: `expected YAML, found something else: ${message.split("\n", 1)[0]?.slice(0, 200)}` }
}

const phrases: Readonly<Record<string, string>> = {
  MULTIPLE_DOCS: "expected one YAML document, found another one; split them into files",
  BAD_DIRECTIVE: "expected no line that begins with %, except %YAML 1.2; leave it out",
  BAD_SCALAR_START: "expected a value, found a character that means something else in YAML; put the text in quotes",
  BAD_DQ_ESCAPE: "expected an escape such as \\n, found a backslash before something else; use single quotes",
}

function splitLines(text: string): readonly Line[] {
  let start = 0
  return text.split("\n").map((line) => {
    const found = { start, text: line }
    start += line.length + 1
    return found
  })
}

function findStrayText(line: Line | undefined): SyntaxProblem | null {
  for (const [pattern, says] of strayPatterns) {
    const found = pattern.exec(line?.text ?? "")
    if (found !== null) return { offset: (line?.start ?? 0) + found.index + Math.max(found[0].indexOf("\t"), 0), says }
  }
  return null
}

/** What the parser took for the value of another line, for a key, or for the end of a list. */
function explainByCode(code: string, lines: readonly Line[], index: number): SyntaxProblem | null {
  const line = lines[index]
  if (line === undefined) return null
  switch (code) {
    case "BAD_INDENT":
      return explainIndentation(lines, index)
    case "BLOCK_AS_IMPLICIT_KEY": {
      // The parser has found a second key in a value. Either the next line is indented too far, this line is indented too little,
      // or a text without quotes has a colon.
      const next = lines.findIndex((one, at) => at > index && isContent(one))
      const isBelowValue = indentOf(lines[next]) > indentOf(line)
      const isLeftOfLast = indentOf(lines.slice(0, index).findLast(isContent)) > indentOf(line)
      const found = isBelowValue
        ? explainIndentation(lines, next)
        : isLeftOfLast
          ? explainIndentation(lines, index)
          : null
      return found ?? { ...at(line), says: "expected one value, found another colon after it; put such text in quotes" }
    }
    case "MULTILINE_IMPLICIT_KEY":
    case "MISSING_CHAR":
      return line.text.includes(":") || !isContent(line)
        ? null
        : { ...at(line), says: `expected \`name: value\`, found ${brief(line)}` }
    case "BLOCK_IN_FLOW":
      return { ...at(line), says: "expected a comma between two entries, found none" }
    default:
      return null
  }
}

const at = (line: Line) => ({ offset: line.start + indentOf(line) })
const brief = ({ text }: Line): string => JSON.stringify(text.trim().slice(0, 60))
const isContent = ({ text }: Line): boolean => !/^\s*(#|$)/.test(text)
const indentOf = (line: Line | undefined): number => line?.text.search(/[^ ]|$/) ?? 0

/** A line that does not begin under any of the lines that it could belong to. */
function explainIndentation(lines: readonly Line[], index: number): SyntaxProblem | null {
  const line = lines[index]
  if (line === undefined) return null
  const found = indentOf(line)
  // The indentations of the enclosing levels, in ascending order.
  const valid: number[] = []
  for (const above of lines.slice(0, index).filter(isContent).reverse()) {
    const indent = indentOf(above)
    if (indent < (valid[0] ?? Number.POSITIVE_INFINITY)) valid.unshift(indent)
  }
  const fitting = [valid.findLast((indent) => indent < found), valid.find((indent) => indent > found)]
  const near = fitting.filter((indent) => indent !== undefined)
  if (near.length === 0 || valid.includes(found)) return null
  const says = `expected ${near.join(" or ")} spaces before ${brief(line)}, as before the lines above it, found ${found}`
  return { ...at(line), says }
}

/** The quote or bracket that nothing closes: the parser complains only later, often where the text ends. */
function findUnclosed(text: string, before: number): SyntaxProblem | null {
  const open: { readonly offset: number; readonly sign: string }[] = []
  let offset = 0
  let isScalar = false
  for (const word of new (loadYaml().Lexer)().lex(text)) {
    const sign = isScalar ? "" : word[0]
    // The lexer puts this marker before a scalar, whose first character is text and not syntax.
    isScalar = word === "\x1f"
    if (isControl(word)) continue
    if (sign === "[" || sign === "{") open.push({ offset, sign })
    else if (sign === "]" || sign === "}") open.pop()
    else if ((sign === '"' || sign === "'") && (word.length === 1 || !word.endsWith(sign))) open.push({ offset, sign })
    offset += word.length
  }
  const last = open.at(-1)
  if (last === undefined || last.offset > before) return null
  const closing = { "[": "]", "{": "}" }[last.sign] ?? last.sign
  return { offset: last.offset, says: `expected a ${closing} that closes this ${last.sign}, found none` }
}
