import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { posixTest } from "../../../test/helpers/posix.ts"
import { quorateLive, toyRoot } from "../../../test/helpers/toy-io.ts"

const root = toyRoot()

/** A quorum that acknowledges every write. `atCrash` runs before it responds to a crash. */
function run(atCrash: string, flags: readonly string[] = [], operations = ["write", "crash"]) {
  const program = `require("readline").createInterface(process.stdin).on("line", (line) => {
    const { id, op } = JSON.parse(line)
    if (op === "crash") { ${atCrash} }
    const results = { describe: ${JSON.stringify({ subject: "quorum", operations })}, write: "acknowledged" }
    console.log(JSON.stringify({ id, result: results[op] }))
  })`
  return quorateLive(root, ["test", "--adapter", ...flags, "--", process.execPath, "-e", program])
}

test("a difference is saved, and replays", async () => {
  const file = `${root}/run.json`
  const found = await run("", ["--save", file])
  expect([found.code, found.out]).toEqual([1, expect.stringContaining(`test --adapter --replay ${file} -- `)])
  const {
    violations: [difference],
  } = JSON.parse((await run("", ["--replay", file, "--json"])).out)
  expect(difference).toMatchObject({ rule: "minority-acknowledges-no-write", run: { events: { length: 3 } } })
})

test.each([
  ["return", ["--timeout", "300ms"], /no response within 0.3 s.*flush it. If the .* raise --timeout/],
  [
    "console.error('panic'); process.exit(3)",
    [],
    /in crash\(\d\): the program ended with exit code 3.*stderr:\n {2}panic/s,
  ],
  ["console.log('crashing')", [], /logs on stderr. Found: crashing/],
  ["console.log(JSON.stringify({ id }))", [], /expected one line/],
  ["return console.log(JSON.stringify({ id, cluster: 1 }))", [], /: [^:]*cluster.*\. Found: /],
  ["return console.log(JSON.stringify({ id, error: 'no disk' }))", [], /in crash\(\d\): no disk/],
  ["return console.log(JSON.stringify({ id, error: '' }))", [], /in crash\(\d\): an error without a message/],
  ["return console.log('x'.repeat(2 ** 27))", ["--shrink-runs", "0"], /fewer than 134,217,728 characters/],
])("an adapter that does %s fails without a difference", async (atCrash, flags, message) => {
  expect(await run(atCrash, flags)).toMatchObject({ code: 65, out: "", err: expect.stringMatching(message) })
})

test("misspelled operations and options without effect are refused", async () => {
  expect((await run("", [], ["write", "commited"])).err).toContain("did you mean committed?")
  expect(await run("", ["--min-isr", "2"])).toMatchObject({
    code: 64,
    err: expect.stringContaining("a quorum has no ISR"),
  })
  expect((await run("", ["--html", "a.html"])).err).toContain("--html draws messages")
  expect((await run("", ["--replay", "a.json", "--workers", "2"])).err).toContain("--workers would have no effect")
  expect((await run("", ["--record", "a.ndjson"])).err).toContain("--record is for a URL")
  expect((await quorateLive(root, ["test", "--adapter", "--", `${root}/missing`])).err).toContain("cannot be started")
})

/** Node 1 leads and commits alone, and tells the others. `atOldMessage` runs if a shorter log arrives after a longer one. */
function runNodes(atOldMessage: string, flags: readonly string[] = [], manyClusters = false) {
  const program = `const clusters = {}
  require("readline").createInterface(process.stdin).on("line", (line) => {
    const { id, op, steps, cluster } = JSON.parse(line)
    if (op === "start") clusters[cluster] = { 1: [], 2: [], 3: [] }
    const logs = clusters[cluster]
    const reply = { id, result: { subject: "nodes", electionTicks: 2, operations: [], manyClusters: ${manyClusters} } }
    if (steps) reply.result = steps.map(({ op, node, request, message }) => {
      const writes = op === "write" && node === 1
      if (writes) logs[1] = [...logs[1], request]
      if (message?.length < logs[node].length) { ${atOldMessage} } else if (message) logs[node] = message
      const sent = writes ? [2, 3].map((to) => ({ to, label: "<b>log", message: logs[1] })) : []
      const responses = op === "write" ? [{ request, result: writes ? "acknowledged" : "rejected" }] : []
      return { role: node === 1 ? "leader" : "follower", epoch: 1, committed: logs[node], text: "<i>" + logs[node], sent, responses }
    })
    if (!reply.hangs) console.log(JSON.stringify(reply))
  })`
  // Without elections, a majority needs node 1.
  const usual = ["--nodes", "3", "--skip-rule", "majority-acknowledges-writes"]
  return quorateLive(root, ["test", "--adapter", ...usual, ...flags, "--", process.execPath, "-e", program])
}

const fail = "reply.failure = 'the log shrinks'"

test("workers and many clusters change no result", async () => {
  const flags = ["--json", "--save", `${root}/nodes.json`]
  const { out } = await runNodes(fail, flags)
  expect(JSON.parse(out).violations[0].detail).toMatch(
    /^A node fails in receive of <b>log from 1 at node \d: the log shrinks/,
  )
  expect((await runNodes(fail, [...flags, "--workers", "3"])).out).toBe(out)
  expect((await runNodes(fail, [...flags, "--workers", "2"], true)).out).toBe(out)
})

test("many clusters do not delay a failure of the first run", async () => {
  const program = `require("readline").createInterface(process.stdin).on("line", (line) => {
    const { id, op, steps, cluster } = JSON.parse(line)
    const description = { subject: "nodes", electionTicks: 2, operations: [], manyClusters: true }
    const result = steps?.map(() => ({ role: "follower", epoch: 0, committed: [] })) ?? description
    if (cluster > 0) console.error("another cluster")
    console.log(JSON.stringify({ id, result }))
  })`
  const flags = ["--verbose", "--shrink-runs", "0"]
  const { out, err } = await quorateLive(root, ["test", "--adapter", ...flags, "--", process.execPath, "-e", program])
  expect([out, err]).toEqual([
    expect.stringContaining("Found in run 1 "),
    expect.not.stringContaining("another cluster"),
  ])
})

posixTest("a program that aborts starts again, so that its failure is shrunk", async () => {
  const { code, out } = await runNodes(
    "console.error('assertion failed'); process.kill(process.pid, 'SIGABRT')",
    [],
    true,
  )
  expect([code, out]).toEqual([1, expect.stringMatching(/SIGABRT: assertion failed.*: [1-3] events?, shrunk/s)])
  expect(out).toMatch(/--replay \S+ --skip-rule majority-acknowledges-writes -- /)
})

const goPanic =
  "console.error('panic: the log shrinks\\n\\ngoroutine 9 [running]:\\nraft.run()\\n\\t/raft/log.go:12 +0x1d'); process.exit(2)"

posixTest.each([
  ["panic at log.go:12: the log shrinks", goPanic],
  ["the program ended with SIGSEGV", "process.kill(process.pid, 'SIGSEGV')"],
])("%s is a node's failure, which shrinks and can be known", async (message, crash) => {
  const file = `${root}/crash.json`
  const {
    violations: [difference],
  } = JSON.parse((await runNodes(crash, ["--save", file, "--json", "--shrink-runs", "12"])).out)
  expect(difference).toMatchObject({ rule: "no-node-fails", detail: expect.stringContaining(message) })
  expect(difference.run.events.length).toBeLessThan(difference.shrunkFrom)
  const { known } = JSON.parse(
    (await runNodes(crash, ["--known", file, "--runs", "2", "--shrink-runs", "0", "--json"])).out,
  )
  expect(known[0].runs).toBeGreaterThan(0)
})

test("a program that hangs starts again, so that the step is named", async () => {
  const { code, err } = await runNodes("reply.hangs = true", ["--timeout", "1s"])
  expect([code, err]).toEqual([65, expect.stringMatching(/failed in receive of <b>log from 1 at node \d: no response/)])
})

posixTest("a check goes on past a known failure, also if that ends a program with many clusters", async () => {
  const abort = "process.kill(process.pid, 'SIGABRT')"
  const file = `${root}/abort.json`
  await runNodes(abort, ["--save", file, "--shrink-runs", "0"], true)
  const { out } = await runNodes(abort, ["--known", file, "--runs", "6", "--json"], true)
  const {
    known,
    violations: [difference],
  } = JSON.parse(out)
  expect(known).toMatchObject([{ file, reproduces: true }])
  expect(known[0].runs).toBeGreaterThan(0)
  expect(difference?.rule).not.toBe("no-node-fails")
})

test("the pictures have the messages, as text", async () => {
  const svg = await runNodes(fail, ["--svg", "--html", `${root}/nodes.html`])
  for (const picture of [svg.out, readFileSync(`${root}/nodes.html`, "utf8")]) {
    expect(picture).toMatch(/&(lt|#60);b(>|&gt;|&#62;)log/)
    expect(picture).toMatch(/>nodes? 1[^:]*: &(lt|#60);i(>|&gt;|&#62;)\d/)
    expect(picture).not.toMatch(/<b>log|: <i>/)
  }
  expect((await runNodes(fail, ["--mermaid"])).out).toMatch(/sequenceDiagram.*->>.*log/s)
})
