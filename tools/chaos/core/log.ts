import { closeSync, mkdirSync, mkdtempSync, openSync, readdirSync, rmdirSync, writeSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { QuorateError } from "../../../src/support/errors.ts"
import { describeFileError } from "../../../src/support/file.ts"
import type { SecretMask } from "../../../src/support/secrets/mask.ts"
import type { RunLogLine } from "../types.ts"

const linesKept = 20_000
/** Lines in memory are cut to this length. The file has them whole. */
const lineLengthMax = 500
const bytesMax = 256 * 2 ** 20

/**
 * All that the processes of one run print: whole in a file, and shortened in memory for the report. Both have secrets
 * masked.
 */
export class RunLog {
  readonly lines: RunLogLine[] = []
  /** The requests of the application, for a bug report. */
  readonly requests: RunLogLine[] = []
  /** The names and versions of its client libraries. */
  readonly clients = new Set<string>()
  readonly file: string
  readonly mask: SecretMask
  readonly #now: () => number
  #descriptor: number | undefined
  #bytes = 0

  constructor(file: string, now: () => number, mask: SecretMask = (text) => text) {
    this.mask = mask
    this.file = file
    this.#now = now
    this.#descriptor = openSync(file, "w")
  }

  print(source: string, line: string): void {
    this.#keep(this.lines, source, line)
  }

  /** One line for a request and its response. */
  request(server: string, line: string): void {
    this.#keep(this.requests, server, line)
  }

  #keep(lines: RunLogLine[], source: string, line: string): void {
    lines.push({ at: this.#now(), source, line: this.mask(line).slice(0, lineLengthMax) })
    // The first error often explains the later ones, so lines are dropped from the middle.
    if (lines.length > linesKept) lines.splice(linesKept / 2, linesKept / 4)
    this.write(source, line)
  }

  /** Writes a line to the file, without keeping it in memory for the report. */
  write(source: string, line: string): void {
    if (this.#descriptor === undefined) return
    const isFull = this.#bytes > bytesMax
    try {
      this.#bytes += writeSync(
        this.#descriptor,
        isFull
          ? "The log is cut at 256 MiB.\n"
          : `${this.#now().toFixed(3).padStart(8)} ${source} | ${this.mask(line)}\n`,
      )
      if (isFull) this.close()
    } catch (error) {
      this.close()
      this.print("quorate", `error: the log file is incomplete: ${describeFileError(error)}`)
    }
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor)
    this.#descriptor = undefined
  }
}

function newFolderIn(parent: string): string {
  try {
    mkdirSync(parent, { recursive: true })
    return mkdtempSync(join(parent, "quorate-logs-"))
  } catch (error) {
    throw new QuorateError(
      "USAGE",
      `cannot keep logs in ${parent}: ${describeFileError(error)}. Name another folder with --logs`,
    )
  }
}

/** Gives a check a new folder for its logs, which stays only if it is not empty. */
export async function withLogFolder<T>(parent: string | undefined, check: (folder: string) => Promise<T>): Promise<T> {
  const folder = newFolderIn(parent ?? tmpdir())
  return check(folder).finally(() => {
    if (readdirSync(folder).length === 0) rmdirSync(folder)
  })
}
