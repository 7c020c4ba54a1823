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

/** What `go run` writes if a signal has ended its program. It then exits with 1. */
const signalsByGoRun: Readonly<Record<string, string>> = {
  "signal: illegal instruction": "SIGILL",
  "signal: trace/breakpoint trap": "SIGTRAP",
  "signal: aborted": "SIGABRT",
  "signal: bus error": "SIGBUS",
  "signal: floating point exception": "SIGFPE",
  "signal: segmentation fault": "SIGSEGV",
}

/** Go also ends a program with a fatal error, such as a stack overflow, and with a signal in C code. */
const goPanic = /^(?:panic: |fatal error: |(?=SIG(?:ILL|TRAP|ABRT|BUS|FPE|SEGV): ))(.*?)(?: \[recovered.*\])?$/
/**
 * A fatal error of Go that is no failure of a node: a deadlock is about the adapter's own waiting, and a lack of memory
 * about the machine.
 */
const goErrorOfAdapter = /deadlock|out of memory/
/** Many assertions may panic in one helper function, so its caller tells them apart. */
const goFramesMax = 2
const goFrame = /^\t(\S.*\.go):(\d+)/
const goOwnSource = /\/src\/(?:runtime|log|testing|sync|internal)\//
/** Rust writes the message on the next line. */
const rustPanic = /^thread '.*'(?: \(\d+\))? panicked at (.+:\d+):\d+:$/

interface Panic {
  readonly language: "go" | "rust"
  message?: string | undefined
  /** The innermost one first. */
  readonly locations: string[]
}

const baseName = (path: string): string => path.replace(/.*[\\/]/, "")

export class CrashReader {
  #panic: Panic | undefined
  #lastLine = ""

  read(line: string): void {
    if (line.trim() !== "") this.#lastLine = line
    const message = goPanic.exec(line)?.[1]
    const location = rustPanic.exec(line)?.[1]
    const panic = this.#panic
    if (message !== undefined)
      this.#panic = goErrorOfAdapter.test(message) ? undefined : { language: "go", message, locations: [] }
    else if (location !== undefined) this.#panic = { language: "rust", locations: [baseName(location)] }
    else if (panic?.language === "rust") panic.message ??= line
    else if (panic !== undefined && panic.locations.length < goFramesMax) panic.locations.push(...findGoLocation(line))
  }

  /** Undefined unless the program has crashed. `status` is a signal, or `exit code N`. */
  explain(status: string): NodeFailure | undefined {
    const ofGoRun = signalsByGoRun[this.#lastLine.replace(" (core dumped)", "")]
    const signal =
      ofGoRun ?? signalsByExitCode[status] ?? Object.values(signalsByExitCode).find((name) => name === status)
    const { message = "", locations = [] } = this.#panic ?? {}
    if (locations.length > 0 && this.#hasEndedByPanic(signal ?? status))
      return new NodeFailure(`panic at ${locations.join(", called from ")}: ${message}`)
    if (signal === undefined) return undefined
    const problem = `the program ended with ${signal}`
    // A failed assertion writes one line, and then aborts. Before another signal, the last line is any line of the log.
    return signal === "SIGABRT" && this.#lastLine !== "" && ofGoRun === undefined
      ? new NodeFailure(`${problem}: ${this.#lastLine}`)
      : new SilentNodeFailure(problem)
  }

  /**
   * A program may also catch a panic, and end later for another reason. After a panic, Rust exits with 101 and Go with
   * 2, unless they abort. `go run` writes the exit code of its program, and itself exits with 1.
   */
  #hasEndedByPanic(status: string): boolean {
    if (this.#panic?.language === "rust") return status === "exit code 101" || status === "SIGABRT"
    return status === "exit code 2" || status === "SIGABRT" || this.#lastLine === "exit status 2"
  }
}

/** The location in a line of a stack trace, unless it is in one of Go's own packages. */
function findGoLocation(line: string): readonly string[] {
  const [, file, number] = goFrame.exec(line) ?? []
  return file === undefined || goOwnSource.test(file) ? [] : [`${baseName(file)}:${number}`]
}
