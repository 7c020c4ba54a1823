import { writeFileSync } from "node:fs"
import { Socket } from "node:net"
import { exitUnwritable } from "../exit.ts"

/** Prints what a command says. */
export interface ProcessOutput {
  /** One line for stdout: results. */
  readonly out: (line: string) => void
  /** One line for stderr: errors, notes, progress. */
  readonly err: (line: string) => void
  /** Replaces the line of progress on the terminal; an empty text removes it. */
  readonly status: (line: string) => void
  /** The exit code will not change any more: ends the program as soon as nobody reads the results. */
  readonly settle: (code: number) => void
}

type Write = (text: string) => void

/**
 * The results must arrive, or the exit code says that they did not. If their reader goes away, as `head` and `grep -q` do, the
 * command continues for the sake of its exit code. Notes and progress may get lost.
 */
export function newOutput(): ProcessOutput {
  let settled: number | undefined
  let isRead = true
  let hasStatus = false
  const endIfUseless = (): void => {
    if (!isRead && settled !== undefined) process.exit(settled)
  }
  const toErr = writeTo(process.stderr, {})
  const toOut = writeTo(process.stdout, {
    unread() {
      isRead = false
      endIfUseless()
    },
    failed({ message }) {
      err(`stdout: the results cannot be written there: ${message}`)
      err("Make room or choose another file, and run the command again")
      process.exit(exitUnwritable)
    },
  })
  const status = (line: string): void => {
    if (line === "" && !hasStatus) return
    // The escape sequence clears the line. The text is cut so that it cannot wrap, because only one line can be
    // replaced.
    toErr(`\r\u001b[K${line.slice(0, (process.stderr.columns || 80) - 1)}`)
    hasStatus = line !== ""
  }
  const err = (line: string): void => {
    status("")
    toErr(`${line}\n`)
  }
  // The prompt of the shell begins a new line.
  process.once("exit", () => status(""))
  return {
    err,
    status,
    out(line) {
      status("")
      if (isRead) toOut(`${line}\n`)
    },
    settle(code) {
      settled = code
      endIfUseless()
    },
  }
}

interface WriteErrorHandlers {
  /** Whoever read a pipe or a terminal is gone. */
  readonly unread?: () => void
  /** A file cannot be written. */
  readonly failed?: (error: Error) => void
}

function writeTo(
  stream: NodeJS.WritableStream & { readonly fd: number },
  { unread, failed }: WriteErrorHandlers,
): Write {
  if (stream instanceof Socket) {
    stream.on("error", () => unread?.())
    return (text) => void stream.write(text)
  }
  // Node's stream for files reports no error if only a part of a text fits on the disk.
  return (text) => {
    try {
      writeFileSync(stream.fd, text)
    } catch (error) {
      failed?.(error as Error)
    }
  }
}
