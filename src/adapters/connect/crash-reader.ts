// Tells from a program's stderr and exit status whether its library has crashed it. Such a crash is the failure of a node.
//
// An adapter cannot catch a panic in another goroutine or thread, a failed assertion of C, or a segmentation fault. Any other end,
// such as an exit code without a panic or a signal from outside, stays an error of the adapter.

import { NodeFailure, SilentNodeFailure } from "../protocol/connection.ts"

/** The signals that a program causes itself, by the exit code with which a shell reports each. */
const signalsByExitCode: Readonly<Record<string, string>> = {
  "exit code 132": "SIGILL",
  "exit code 133": "SIGTRAP",
  "exit code 134": "SIGABRT",
  "exit code 135": "SIGBUS",
  "exit code 136": "SIGFPE",
  "exit code 139": "SIGSEGV",
}

/** A deadlock of `testing/synctest` is a panic too, but it is about the adapter's own waiting. */
const goPanic = /^panic: (?!deadlock: )(.*?)(?: \[recovered.*\])?$/
const goFrame = /^\t(\S.*\.go):(\d+)/
const goOwnSource = /\/src\/(?:runtime|log|testing|sync|internal)\//
/** Rust writes the message on the next line. */
const rustPanic = /^thread '.*'(?: \(\d+\))? panicked at (.+:\d+):\d+:$/

interface Panic {
  readonly language: "go" | "rust"
  message?: string | undefined
  location?: string | undefined
}

const baseName = (path: string): string => path.replace(/.*[\\/]/, "")

export class CrashReader {
  #panic: Panic | undefined
  #lastLine = ""

  read(line: string): void {
    if (line.trim() !== "") this.#lastLine = line
    const message = goPanic.exec(line)?.[1]
    const location = rustPanic.exec(line)?.[1]
    if (message !== undefined) this.#panic = { language: "go", message }
    else if (location !== undefined) this.#panic = { language: "rust", location: baseName(location) }
    else if (this.#panic?.language === "rust") this.#panic.message ??= line
    else if (this.#panic !== undefined) this.#panic.location ??= findGoLocation(line)
  }

  /** Undefined unless the program has crashed. `status` is a signal, or `exit code N`. */
  explain(status: string): NodeFailure | undefined {
    const signal = signalsByExitCode[status] ?? Object.values(signalsByExitCode).find((name) => name === status)
    const { message, location } = this.#panic ?? {}
    if (location !== undefined && this.#hasEndedByPanic(signal ?? status))
      return new NodeFailure(`panic at ${location}: ${message ?? ""}`)
    if (signal === undefined) return undefined
    const problem = `the program ended with ${signal}`
    // A failed assertion writes one line, and then aborts. Before another signal, the last line is any line of the log.
    return signal === "SIGABRT" && this.#lastLine !== ""
      ? new NodeFailure(`${problem}: ${this.#lastLine}`)
      : new SilentNodeFailure(problem)
  }

  /** A program may also catch a panic, and end later for another reason. `go run` writes the exit code of its program, and exits with 1. */
  #hasEndedByPanic(status: string): boolean {
    if (this.#panic?.language === "rust") return status === "exit code 101" || status === "SIGABRT"
    return status === "exit code 2" || status === "SIGABRT" || this.#lastLine === "exit status 2"
  }
}

/** The location of a frame outside Go's own packages. */
function findGoLocation(line: string): string | undefined {
  const [, file, number] = goFrame.exec(line) ?? []
  return file === undefined || goOwnSource.test(file) ? undefined : `${baseName(file)}:${number}`
}
