import { writeFileSync } from "node:fs"
import { expect, onTestFinished, test } from "vitest"
import { quorateLive, toyRoot } from "../../../test/helpers/toy-io.ts"
import { AdapterProgram } from "./program.ts"

const root = toyRoot()

/** Node 1 leads, gets three writes, and sends the same message for each. `message` is an expression for its JSON text. */
function replayWrites(message: string, epoch = "1") {
  const program = `const message = ${message}
  require("readline").createInterface(process.stdin).on("line", (line) => {
    const { id, steps } = JSON.parse(line)
    const reply = { id, result: { subject: "nodes", electionTicks: 2, operations: [], manyClusters: true } }
    if (steps) reply.result = steps.map(({ op, node }) => {
      const sent = op === "write" ? [2, 3].map((to) => ({ to, label: "log", message: "MESSAGE" })) : []
      return { role: node === 1 ? "leader" : "follower", epoch: "EPOCH", committed: [], sent }
    })
    if (line.split('"message":' + message + "}").length !== line.split('"receive"').length) reply.error = "changed"
    if (line.length >= 2 ** 22) reply.error = "the request is too long"
    console.log(JSON.stringify(reply).replaceAll('"EPOCH"', "${epoch}").replaceAll('"MESSAGE"', message))
  })`
  const file = `${root}/writes.json`
  const events = [{ id: 1, op: "write", node: 1, peers: [2, 3], count: 3 }]
  writeFileSync(
    file,
    JSON.stringify({ format: "quorate-implementation/1", subject: "nodes", nodes: 3, seed: 1, events }),
  )
  return quorateLive(root, [
    "test",
    "--adapter",
    "--replay",
    file,
    "--runs",
    "1",
    "--",
    process.execPath,
    "-e",
    program,
  ])
}

const delivered = { code: 0, out: expect.stringContaining("Delivered: log 6") }
const refused = (problem: RegExp) => ({ code: 65, err: expect.stringMatching(problem) })
const stringOf = (length: number): string => `JSON.stringify("x".repeat(${length}))`

test("messages come back exactly, and a rounded epoch is refused", async () => {
  const message = JSON.stringify('{"b": 14841639068965170001,"2":1.0,"1":[1e3,-0],"b":"\u007f[0m é😀"}')
  expect(await replayWrites(message)).toMatchObject(delivered)
  expect(await replayWrites("'0'", "9007199254740993")).toMatchObject(refused(/epoch has the number 9007199254740993/))
})

test("large messages arrive although their batch exceeds a line, and a larger message is refused", async () => {
  expect(await replayWrites(stringOf(1_000_000))).toMatchObject(delivered)
  expect(await replayWrites(stringOf(5_000_000))).toMatchObject(refused(/"log" has 5,000,002 characters.*an index/))
})

test.each([
  ["at once", "console.log(JSON.stringify({ id }))"],
  ["only before it waits for input", "setImmediate(() => console.log(JSON.stringify({ id })))"],
])("the queue of a program that responds %s is no timeout, but a hang is", async (_, respond) => {
  const script = `require("readline").createInterface(process.stdin).on("line", (line) => {
    const { id, op } = JSON.parse(line)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, op === "start" ? 25 : 1300)
    ${respond}
  })`
  const program = new AdapterProgram([process.execPath, "-e", script], () => {}, 1)
  onTestFinished(() => program.close())
  const startMany = () => Array.from({ length: 50 }, (_, cluster) => program.send("start", { cluster }))
  await Promise.all(startMany())
  await expect(Promise.all([program.send("steps", {}), ...startMany()])).rejects.toThrow("no response within 1 s")
})
