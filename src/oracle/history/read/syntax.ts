/** How the events of a text are written. */
export interface HistorySyntax {
  /** One event in words. */
  readonly event: string
  /** What stands between two events of a list, besides blanks. */
  readonly separator: "," | ""
  /** The first place from `at` on that is no blank and no comment. */
  skip(text: string, at: number): number
  /** The data that begins at a place, and its end. Nothing if the text ends first. Throws `HistorySyntaxError` where it is wrong. */
  read(text: string, at: number): { readonly data: unknown; readonly end: number } | undefined
}
