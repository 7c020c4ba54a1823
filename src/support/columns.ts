import { stripVTControlCharacters } from "node:util"
import { wrapText } from "./text.ts"

type Rows = readonly (readonly string[])[]

/** Colours take no room. */
const widthOf = (cell: string): number => stripVTControlCharacters(cell).length

/** The width of the longest cell. */
export const widest = (cells: readonly string[]): number =>
  cells.reduce((most, cell) => Math.max(most, widthOf(cell)), 0)

interface Layout {
  /** The widths of the first columns. Any other column is as wide as its longest cell. */
  readonly widths?: readonly number[]
  readonly gap?: string
  /** How many of the first columns are aligned to the right, as numbers are. */
  readonly right?: number
}

/** Rows of cells as lines, each cell below that of the row before. */
export function alignColumns(rows: Rows, { widths = [], gap = "  ", right = 0 }: Layout = {}): readonly string[] {
  const count = rows.reduce((most, row) => Math.max(most, row.length), 0)
  const all = Array.from({ length: count }, (_, at) => widths[at] ?? widest(rows.map((row) => row[at] ?? "")))
  const pad = (cell: string, at: number): string => {
    const room = " ".repeat(Math.max(0, (all[at] ?? 0) - widthOf(cell)))
    return at < right ? room + cell : cell + room
  }
  return rows.map((row) => row.map(pad).join(gap).trimEnd())
}

/** A label, and a text that begins at `column` and wraps below itself. A longer label moves only the first line. */
export const formatLabelled = (label: string, column: number, text: string, width: number): readonly string[] =>
  wrapText(text, width, `${label}  `.padEnd(column), " ".repeat(column))
