import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { wrapText } from "../../../src/support/text.ts"

/** How a report is printed. */
export interface ReportStyle {
  readonly width: number
  /** Each rule with its count, and every request of a divergence. */
  readonly isVerbose: boolean
  readonly paint: Readonly<Record<"strong" | "faint" | "good" | "bad", (text: string) => string>>
}

/** For a file, or the message of an error. */
export const plainStyle: ReportStyle = {
  width: 120,
  isVerbose: false,
  paint: { strong: String, faint: String, good: String, bad: String },
}

/** Wraps a text that may come from a server. */
export const wrapParagraph = (text: string, { width }: ReportStyle, first: string, rest = first): readonly string[] =>
  wrapText(escapeControlCharacters(text), width, first, rest)
