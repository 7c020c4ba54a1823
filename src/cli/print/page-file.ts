import { rmSync, statSync, writeFileSync } from "node:fs"
import { dirname, extname } from "node:path"
import type { PageData } from "../../page/page-data.ts"
import { QuorateError } from "../../support/errors.ts"
import { describeFileError } from "../../support/file.ts"
import { flagError } from "../../support/option-error.ts"
import type { Io } from "../io.ts"
import { replaceFile } from "../process/replace-file.ts"
import { renderPage } from "./page-text.ts"

/** The value of `--html`. A wrong one is rejected before the work begins, and so is a file that is no page. */
export function checkPageFile(file: string | undefined): string | undefined {
  if (file === undefined) return undefined
  if (!/^\.html?$/i.test(extname(file))) throw flagError("html", `expected a file that ends with .html, found ${file}`)
  const folder = dirname(file)
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new QuorateError("FILE", `--html ${file}: there is no folder ${folder}; create it first`)
  return file
}

/**
 * Writes a page for each trace or history: `found.html`, `found-2.html` and so on. A page that cannot be written does not cost
 * the result of a long check, so that is only a note.
 */
export function writePages(file: string | undefined, pages: readonly PageData[], io: Io): void {
  if (file === undefined) return
  for (const [index, page] of pages.entries()) {
    const path = index === 0 ? file : file.replace(/(?=\.html?$)/i, `-${index + 1}`)
    const draft = `${path}.${process.pid}.tmp`
    try {
      writeFileSync(draft, renderPage(page))
      replaceFile(draft, path)
      io.err(`Page: ${path}`)
    } catch (error) {
      if (!(error instanceof QuorateError) && !(error instanceof Error && "syscall" in error)) throw error
      io.err(`note: ${path}: the page cannot be written there: ${describeFileError(error)}`)
    } finally {
      rmSync(draft, { force: true })
    }
  }
}
