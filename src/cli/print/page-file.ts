import type { Io } from "../io.ts"
import { attemptOutput, writeOutput } from "./output-files.ts"
import { type Page, renderPage } from "./page-text.ts"

/** Writes a page for each trace or history: `found.html`, `found-2.html` and so on. */
export function writePages(file: string | undefined, pages: readonly Page[], io: Io, tool?: string): void {
  if (file === undefined) return
  for (const [index, page] of pages.entries()) {
    const path = index === 0 ? file : file.replace(/(?=\.html?$)/i, `-${index + 1}`)
    if (attemptOutput(path, io, () => writeOutput(path, renderPage(page, tool), io))) io.err(`Page: ${path}`)
  }
}
