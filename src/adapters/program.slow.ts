import { writeFileSync } from "node:fs"
import { expect, test } from "vitest"
import { quorateLive, toyRoot } from "../../test/toy-io.ts"

const root = toyRoot()

interface ToyProgram {
  /** An expression for the JSON text beside the log in each message. */
  readonly payload?: string
  readonly atStart?: string
  readonly atOldMessage?: string
  readonly epoch?: string
}

/** Node 1 leads, and sends its log. The program responds only when it has no more input, and fails if a message has changed. */
function check({ payload = "'0'", atStart = "", atOldMessage = "", epoch = "1" }: ToyProgram, flags: string) {
  const program = `const clusters = {}, payload = ${payload}
  const sleep = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
  let output = ""
  require("readline").createInterface(process.stdin).on("line", (line) => {
    const { id, op, steps, cluster } = JSON.parse(line)
    if (op === "start") { clusters[cluster] = { 1: [], 2: [], 3: [] }; ${atStart} }
    const logs = clusters[cluster]
    const reply = { id, result: { subject: "nodes", electionTicks: 2, operations: [], manyClusters: true } }
    if (steps) reply.result = steps.map(({ op, node, request, message: [log] = [] }) => {
      const writes = op === "write" && node === 1
      if (writes) logs[1] = [...logs[1], request]
      if (log?.length < logs[node].length) { ${atOldMessage} } else if (log) logs[node] = log
      const sent = writes ? [2, 3].map((to) => ({ to, label: "log", message: [logs[1], "PAYLOAD"] })) : []
      const responses = op === "write" ? [{ request, result: writes ? "acknowledged" : "rejected" }] : []
      return { role: node === 1 ? "leader" : "follower", epoch: "EPOCH", committed: logs[node], sent, responses }
    })
    if (line.split("]," + payload + "]").length !== line.split('"receive"').length) reply.error = "a message has changed"
    if (line.length >= 2 ** 22) reply.error = "the request is too long"
    if (output === "") setImmediate(() => { process.stdout.write(output); output = "" })
    output += JSON.stringify(reply).replaceAll('"EPOCH"', "${epoch}").replaceAll('"PAYLOAD"', payload) + "\\n"
  })`
  const options = [...(flags.includes("--replay") ? [] : ["--nodes", "3", "--seed", "1"]), ...flags.split(" ")]
  return quorateLive(root, ["test", "--adapter", ...options, "--", process.execPath, "-e", program])
}

const passed = { code: 0, err: "" }
const stringOf = (length: number): string => `JSON.stringify("x".repeat(${length}))`

test("messages come back exactly, and a rounded epoch is refused", async () => {
  const payload = JSON.stringify('{"b": 14841639068965170001,"2":1.0,"1":[1e3,-0],"b":"\u007f[0m é😀"}')
  expect(await check({ payload }, "--runs 3")).toMatchObject(passed)
  const { code, err } = await check({ epoch: "9007199254740993" }, "--runs 1")
  expect([code, err]).toEqual([65, expect.stringContaining("epoch has the number 9007199254740993")])
})

test("the wait behind other clusters is no timeout, but a hang is", async () => {
  expect(await check({ atStart: "sleep(30)" }, "--runs 50 --depth 1 --timeout 1s")).toMatchObject(passed)
  const { code, err } = await check({ atOldMessage: "return sleep(1500)" }, "--runs 20 --timeout 1s")
  expect([code, err]).toEqual([65, expect.stringContaining("no response within 1 s")])
})

test("large messages arrive although their batch exceeds a line, and a larger message is refused", async () => {
  const events = [{ id: 1, op: "write", node: 1, peers: [2, 3], count: 3 }]
  const run = { format: "quorate-implementation/1", subject: "nodes", nodes: 3, seed: 1, events }
  writeFileSync(`${root}/writes.json`, JSON.stringify(run))
  const large = await check({ payload: stringOf(1_000_000) }, `--replay ${root}/writes.json --runs 1`)
  expect(large).toMatchObject({ ...passed, out: expect.stringContaining("Delivered: log 6") })
  const { code, err } = await check({ payload: stringOf(5_000_000) }, "--runs 1 --shrink-runs 0")
  expect([code, err]).toEqual([65, expect.stringMatching(/"log" has 5,000,0\d\d characters.*send an index/)])
})
