import { existsSync, readFileSync } from "node:fs"
import { dirname, join } from "node:path"

/** A fenced block of a Markdown text. */
export interface FencedBlock {
  readonly language: string
  readonly text: string
}

/** The fenced blocks of a Markdown text, all or those of one language. */
export function fencedBlocks(markdown: string, language?: string): readonly FencedBlock[] {
  return [...markdown.matchAll(/^```(\w*)[^\n]*\n(.*?)^```$/gms)]
    .map(([, found = "", text = ""]) => ({ language: found, text }))
    .filter((block) => language === undefined || block.language === language)
}

/** Each TypeScript example of a page, with what it prints: the text block that follows it, or nothing. */
export const examplesOf = (markdown: string): readonly { readonly code: string; readonly prints: string }[] =>
  fencedBlocks(markdown).flatMap(({ language, text }, index, all) =>
    language === "ts"
      ? [{ code: text, prints: all[index + 1]?.language === "text" ? (all[index + 1]?.text ?? "") : "" }]
      : [],
  )

/** Where the links of a Markdown text lead, without those in fenced blocks. */
export function linksOf(markdown: string): readonly string[] {
  const prose = markdown.replaceAll(/^```.*?^```$/gms, "")
  return [...prose.matchAll(/\]\(([^)\s]+)\)/g)].map(([, link = ""]) => link)
}

/** The links of a page that lead to no file below the root, or to no heading of that file. */
export function deadLinks(root: string, page: string): readonly string[] {
  const text = readFileSync(join(root, page), "utf8")
  return linksOf(text).filter((link) => {
    if (/^https?:/.test(link)) return false
    const [file = "", anchor] = link.split("#")
    const target = file === "" ? page : join(dirname(page), file)
    if (target.startsWith("..") || !existsSync(join(root, target))) return true
    return anchor !== undefined && !anchorsOf(readFileSync(join(root, target), "utf8")).includes(anchor)
  })
}

/** The anchors that GitHub gives to the headings of a Markdown text. */
function anchorsOf(markdown: string): readonly string[] {
  const prose = markdown.replaceAll(/^```.*?^```$/gms, "")
  const headings = [...prose.matchAll(/^#+ (.*)$/gm)].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\s_-]/gu, "")
      .replaceAll(" ", "-"),
  )
  return headings.map((anchor, index) => {
    const earlier = headings.slice(0, index).filter((one) => one === anchor).length
    return earlier === 0 ? anchor : `${anchor}-${earlier}`
  })
}

/** The rows of the first table whose header begins with this cell; each a list of cells. */
export function tableRows(markdown: string, firstHeader: string): readonly (readonly string[])[] {
  const lines = markdown.split("\n")
  const start = lines.findIndex((line) => cellsOf(line)[0] === firstHeader)
  if (start < 0) return []
  const end = lines.findIndex((line, index) => index > start && !line.startsWith("|"))
  return lines.slice(start + 2, end < 0 ? undefined : end).map(cellsOf)
}

/** The parts of a text that stand in backticks. */
export const quoted = (text = ""): readonly string[] => [...text.matchAll(/`([^`]+)`/g)].map(([, name = ""]) => name)

const cellsOf = (line: string): readonly string[] =>
  line.startsWith("|")
    ? line
        .slice(1, line.lastIndexOf("|"))
        .split("|")
        .map((cell) => cell.trim())
    : []
