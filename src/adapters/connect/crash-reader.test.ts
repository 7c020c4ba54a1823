import { expect, test } from "vitest"
import { CrashReader } from "./crash-reader.ts"

function explain(stderr: string, status: string) {
  const reader = new CrashReader()
  for (const line of stderr.split("\n")) reader.read(line)
  return reader.explain(status)?.message
}

const goTrace = `

goroutine 7 [running]:
log.Panicf({0x4d0a5e?, 0x0?})
\t/usr/lib/go/src/log/log.go:451 +0x5d
main.(*node).apply(...)
\t/home/me/raft/apply.go:42 +0x1d
created by main.main in goroutine 1
\t/home/me/raft/main.go:9 +0x25`
const rust = "thread 'applier' (81) panicked at src/log.rs:120:9:\nlost 4\nnote: run with `RUST_BACKTRACE=1`"

test.each([
  [`panic: lost 4${goTrace}`, "exit code 2", "panic at apply.go:42: lost 4"],
  [`panic: lost 4 [recovered, repanicked]${goTrace}\nexit status 2`, "exit code 1", "panic at apply.go:42: lost 4"],
  [rust, "exit code 101", "panic at log.rs:120: lost 4"],
  [rust, "SIGABRT", "panic at log.rs:120: lost 4"],
  [
    "raft.c:7: Assertion `n > 0' failed.",
    "SIGABRT",
    "the program ended with SIGABRT: raft.c:7: Assertion `n > 0' failed.",
  ],
  ["a line of the log", "SIGSEGV", "the program ended with SIGSEGV"],
  ["", "exit code 139", "the program ended with SIGSEGV"],
])("a node has failed: %#", (stderr, status, message) => {
  expect(explain(stderr, status)).toBe(message)
})

test.each([
  ["a usage error", "flag provided but not defined: -x", "exit code 2"],
  ["a log line that looks like a panic", "panic: lost 4", "exit code 2"],
  ["a deadlock of the adapter", `panic: deadlock: all goroutines in bubble are blocked${goTrace}`, "exit code 2"],
  ["another error after a caught panic", `${rust}\nbad request`, "exit code 1"],
  ["a kill from outside", `panic: lost 4${goTrace}`, "SIGKILL"],
])("%s is no failure of a node", (_, stderr, status) => {
  expect(explain(stderr, status)).toBeUndefined()
})
