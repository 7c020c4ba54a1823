// The searches of `npm run bench -- own`, and how each is run.
import { spawnSync } from "node:child_process"
import { join } from "node:path"
import { packageRoot } from "../../../src/support/package-root.ts"
import { build, notInstalled } from "../others/checker.ts"
import type { ModelName } from "./module.ts"

/** A model's parameter, and the number of states that it gives. */
interface Size {
  readonly size: number
  readonly states: number
}

interface Workload {
  readonly name: string
  readonly full: Size
  readonly small: Size
}

interface Command {
  readonly words: readonly string[]
  readonly env?: Readonly<Record<string, string>>
  readonly readStates: (printed: string) => number
}

export interface Search {
  readonly workload: Workload
  readonly checker: string
  readonly command: (size: number, dist: string) => Command
  /** The checkers of the same workload that its time is compared with. */
  readonly beside?: readonly string[]
}

const mutex: Workload = {
  name: "Lamport's mutex",
  full: { size: 6, states: 724_274 },
  small: { size: 3, states: 10_209 },
}
const ewd998: Workload = { name: "EWD998", full: { size: 3, states: 1_520_618 }, small: { size: 1, states: 19_474 } }
const paxos: Workload = { name: "Paxos", full: { size: 3, states: 185_369 }, small: { size: 2, states: 3_921 } }

const crate = join(import.meta.dirname, "stateright")
/** Git ignores it. It outlasts a run, because the first build takes a minute. */
const target = join(packageRoot, "target")

const quorate =
  (model: ModelName) =>
  (size: number, dist: string): Command => ({
    words: [
      ...[
        process.execPath,
        join(dist, "src/cli/bin.js"),
        "check",
        "--module",
        join(dist, "scripts/bench/own/module.js"),
      ],
      ...["--engine", "exhaustive", "--workers", "1", "--json"],
    ],
    env: { BENCH_MODEL: model, BENCH_SIZE: String(size) },
    readStates: (printed) => JSON.parse(printed).states.distinct,
  })

const stateright =
  (model: "lamport" | "paxos") =>
  (size: number): Command => ({
    words: [join(target, "release/stateright-models"), model, String(size)],
    readStates: Number,
  })

const plainSearch = (size: number, dist: string): Command => ({
  words: [process.execPath, join(dist, "scripts/bench/own/plain-search.js"), String(size)],
  readStates: Number,
})

export const searches: readonly Search[] = [
  { workload: mutex, checker: "Quorate", command: quorate("lamport"), beside: ["Stateright"] },
  { workload: mutex, checker: "Stateright", command: stateright("lamport") },
  { workload: ewd998, checker: "Quorate", command: quorate("ewd998"), beside: ["Quorate, tuned"] },
  { workload: ewd998, checker: "Quorate, tuned", command: quorate("ewd998-tuned") },
  {
    workload: paxos,
    checker: "Quorate, sorted insert",
    command: quorate("paxos"),
    beside: ["Plain search", "Stateright"],
  },
  { workload: paxos, checker: "Quorate, set", command: quorate("paxos-set"), beside: ["Plain search", "Stateright"] },
  { workload: paxos, checker: "Plain search", command: plainSearch },
  { workload: paxos, checker: "Stateright", command: stateright("paxos") },
]

/** Returns what to install if it cannot be built. */
export function buildStateright(): string | null {
  const missing = notInstalled([["cargo", "--version", "cargo"]])
  if (missing === null) build(crate, "cargo", ["build", "--release", "--locked", "--target-dir", target])
  return missing
}

/** The CPU seconds of a new process, with all its threads. Throws unless the properties hold in the known number of states. */
export function measure({ workload, checker, command }: Search, { size, states }: Size, dist: string): number {
  const { words, env, readStates } = command(size, dist)
  // Node does not report the CPU time of a child process, but the shell does.
  const { status, stdout, stderr, error } = spawnSync("sh", ["-c", '"$@" && times >&2', "sh", ...words], {
    encoding: "utf8",
    env: { ...process.env, ...env },
  })
  if (error) throw error
  const name = `${workload.name}, ${checker}`
  if (status !== 0) throw new Error(`${name} ended with ${status}: ${stdout}${stderr}`)
  const found = readStates(stdout)
  if (found !== states) throw new Error(`${name} found ${found} states, where ${states} are known`)
  return readCpuSeconds(stderr)
}

/** `times` ends with the user time and the system time of the shell's children, such as `0m1.52s 0m0.08s`. */
function readCpuSeconds(printed: string): number {
  const times = [...printed.matchAll(/(\d+)m(\d+)[.,](\d+)s/g)].slice(-2)
  return times.reduce(
    (sum, [, minutes, whole, fraction]) => sum + 60 * Number(minutes) + Number(`${whole}.${fraction}`),
    0,
  )
}
