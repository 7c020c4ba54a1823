import { spawn } from "node:child_process"
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { expect, onTestFinished, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { until } from "../../../test/helpers/time.ts"
import { type CommandResult, fileIn, quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { compiled } from "../../../test/setup/compiled.ts"
import { readFailure } from "../../engine/exhaustive/parts/shared-barrier.ts"
import { newSharedMemory } from "../../engine/exhaustive/shared-memory.ts"
import { type Crew, exhaustive } from "../../engine/index.ts"
import { readScenario } from "../../formats/spec/scenario.ts"
import { packageRoot } from "../../support/package-root.ts"
import type { Io } from "../io.ts"
import { newSearchThreads, type SearchThreads } from "./search-threads.ts"

/** Loaded by every thread of the program. The other threads of a search are those that start without data. */
const preload = fileIn(
  toyRoot(),
  "fate.cjs",
  `
const { isMainThread, parentPort, workerData } = require("node:worker_threads")
if (process.env.FATE === "needs too much memory") process.constrainedMemory = () => 256 * 2 ** 20
const fates = {
  "fails while it starts": () => { throw new Error("no luck today") },
  "ends later": () => {
    const { add } = Atomics
    let left = 200
    Atomics.add = (...words) => (left-- === 0 ? process.exit(7) : add(...words))
  },
  "needs too much memory": () => {
    const kept = []
    for (;;) kept.push(Array.from({ length: 1000 }, (_, index) => ({ index })))
  },
  "never starts": () => {
    require("node:fs").writeSync(2, "it hangs\\n")
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
  },
}
if (!isMainThread && parentPort !== null && workerData === undefined) fates[process.env.FATE]()
`,
)

/** Searches with two threads, of which the second has this fate, and interrupts the program if it prints `interruptAt`. */
function search(fate: string, more: readonly string[], interruptAt?: string): Promise<CommandResult> {
  // The second thread joins only a large search.
  const words = ["check", "published/kip-320", "--set", "logSize=3", "--set", "maxRecords=3", "--workers", "2", ...more]
  const child = spawn(process.execPath, [bundledCommand(), ...words], {
    cwd: packageRoot,
    env: { ...process.env, NODE_OPTIONS: `--require ${preload}`, FATE: fate },
  })
  let out = ""
  let err = ""
  child.stdout.on("data", (data: Buffer) => {
    out += data.toString()
  })
  child.stderr.on("data", (data: Buffer) => {
    if (interruptAt !== undefined && !err.includes(interruptAt) && `${err}${data}`.includes(interruptAt))
      child.kill("SIGINT")
    err += data.toString()
  })
  return new Promise((done) => child.on("close", (code) => done({ code: code ?? -1, out, err })))
}

test.each([
  ["fails while it starts", "quorate has a bug: no luck today\n"],
  ["ends later", "quorate has a bug: a search thread exited unexpectedly, with exit code 7\n"],
])("a search ends with the reason if another thread %s", async (fate, message) => {
  expect(await search(fate, [])).toMatchObject({ code: 70, err: expect.stringContaining(message) })
})

test("a search is undecided if another thread needs too much memory", async () => {
  const { code, out, err } = await search("needs too much memory", ["--json"])
  expect([code, JSON.parse(out)]).toEqual([
    2,
    { error: { code: "MEMORY", message: expect.stringMatching(/^undecided: memory ran out; try smaller sizes/) } },
  ])
  expect(err).toContain("fewer --workers need less")
})

test("--budget and Ctrl-C end a search that waits for a thread", async () => {
  const late = await search("never starts", ["--budget", "1ms"])
  expect(late).toMatchObject({ code: 2, out: expect.stringContaining("The time limit of --budget was reached.") })
  const interrupted = await search("never starts", ["--json"], "it hangs")
  expect([interrupted.code, JSON.parse(interrupted.out)]).toMatchObject([130, { verdict: "undecided" }])
})

test("after a thread has failed, the next search gets a new one", async () => {
  const threads = newSearchThreads(pathToFileURL(compiled("src/cli/worker.ts")), 1)
  onTestFinished(() => threads.end())
  const { model, system, config } = readScenario(join(packageRoot, "spec/scenarios/published/kip-101.yaml"), systems)
  const job = { system: system.name, config, properties: [], symmetry: false, verify: false }

  const memory = newSharedMemory({ threads: 2, properties: 0, actions: 0 })
  threads.start({ ...job, system: "unheard of", memory }, 2)
  await until(() => !readFailure(memory).message.includes("ended before"))
  expect(readFailure(memory).message).toContain("there is no model unheard of")

  const start: Crew["start"] = (shared) => threads.start({ ...job, memory: shared }, 2)
  const { workers, states } = exhaustive(model, [], { depth: 6, crew: { threads: 2, start } })
  expect([workers, states.distinct]).toEqual([2, exhaustive(model, [], { depth: 6 }).states.distinct])
})

/** Random runs in this thread, which is held up until another thread has sent tallies. */
function randomRuns(words: readonly string[], threads?: SearchThreads): object {
  let board: BigInt64Array | undefined
  const io: Partial<Io> = {
    startRuns(job, ports) {
      threads?.startRuns(job, ports, (error) => expect.fail(error.message))
      if ("runs" in job) board = new BigInt64Array(job.runs.memory)
    },
    isInterrupted() {
      // The first word of the board counts the runs that threads have claimed.
      // Vitest cannot end a loop that hangs, so this one ends itself after half an hour.
      for (let waits = 0; board !== undefined && Atomics.load(board, 0) < 10n; waits += 1) {
        expect(waits).toBeLessThan(180_000)
        Atomics.wait(board, 0, Atomics.load(board, 0), 10)
      }
      return false
    },
  }
  const { code, out } = quorate(packageRoot, ["check", ...words, "--json"], io, undefined, systems)
  return { ...JSON.parse(out), code, seconds: 0 }
}

test("random runs on two threads give the report of one", () => {
  const threads = newSearchThreads(pathToFileURL(compiled("src/cli/worker.ts")), 1)
  onTestFinished(() => threads.end())
  const few = ["--engine", "random", "--runs", "30"]
  const more = [
    ["kip-101"],
    ["ensemble", "--deadlock"],
    ["smallest", "--goal", "a-record-with-acks-1-is-lost"],
    ["kraft"],
  ]
  for (const words of [["default", "--depth", "60"], ...more]) {
    const alone = randomRuns([...words, ...few, "--workers", "1"])
    expect(randomRuns([...words, ...few, "--workers", "2"], threads)).toEqual({ ...alone, workers: 2 })
  }
})

const atRandom = ["--engine", "random", "--property", "none", "--json"]

test("random runs go on without a thread that has failed, until Ctrl-C", async () => {
  const note = "note: a thread has failed, and the others take over its runs: no luck today"
  const { code, out, err } = await search(
    "fails while it starts",
    [...atRandom, "--runs", "100m", "--budget", "30m"],
    note,
  )
  expect([code, JSON.parse(out).verdict, err]).toEqual([130, "undecided", expect.stringContaining(note)])
})

test("random runs do not wait for a thread that hangs", async () => {
  const { code, out } = await search("never starts", [...atRandom, "--runs", "200"])
  expect([code, JSON.parse(out).runs]).toEqual([2, 200])
})
