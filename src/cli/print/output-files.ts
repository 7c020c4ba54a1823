import { accessSync, constants, realpathSync, statSync, writeFileSync } from "node:fs"
import { dirname, resolve } from "node:path"
import { QuorateError } from "../../support/errors.ts"
import { describeFileError } from "../../support/file.ts"
import { flagError } from "../../support/option-error.ts"
import type { Io } from "../io.ts"
import { checkPageFile } from "./page-file.ts"

const inputs = ["known", "replay", "command-config", "records", "config", "set-file", "tls-cert", "tls-key"] as const
const outputs = ["save", "junit", "html", "markdown", "record", "write-ca"] as const

/** Rejects a file that cannot be written, or that another option names too, before the test takes its time. */
export function checkOutputFiles(
  values: Partial<Record<(typeof inputs)[number], string | string[]> & Record<(typeof outputs)[number], string>>,
): void {
  const named = new Map<string, string>()
  for (const option of inputs)
    for (const file of [values[option] ?? []].flat()) named.set(resolveRealPath(file), option)
  for (const option of outputs) {
    const file = values[option]
    if (file === undefined) continue
    if (file === "") throw flagError(option, "expected a file, found nothing")
    const obstacle = whyUnwritable(file)
    if (obstacle !== undefined) throw new QuorateError("FILE", `--${option} ${file}: ${obstacle}`)
    const other = named.get(resolveRealPath(file))
    if (other !== undefined)
      throw new QuorateError("USAGE", `--${option} ${file} would overwrite the file of --${other}; choose another name`)
    named.set(resolveRealPath(file), option)
  }
  checkPageFile(values.html)
}

function resolveRealPath(file: string): string {
  try {
    return realpathSync(file)
  } catch {
    return resolve(file)
  }
}

function whyUnwritable(file: string): string | undefined {
  const folder = dirname(file)
  try {
    if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
      return `there is no folder ${folder}; create it first`
    const existing = statSync(file, { throwIfNoEntry: false })
    if (existing?.isDirectory() || /[/\\]$/.test(file)) return "expected a file, found a folder; name a file in it"
    accessSync(existing === undefined ? folder : file, constants.W_OK)
    return undefined
  } catch (error) {
    return `it cannot be written (${(error as NodeJS.ErrnoException).code}); choose another place`
  }
}

/** Says whether the file was written. A full disk must not cost the rest of the report. */
export function writeOutput(file: string, text: string, io: Io): boolean {
  try {
    writeFileSync(file, text)
    return true
  } catch (error) {
    io.err(`${file}: the results cannot be written there: ${describeFileError(error)}`)
    return false
  }
}
