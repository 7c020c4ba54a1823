import { spawn } from "node:child_process"
import { once } from "node:events"
import { expect, test } from "vitest"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { inShell } from "../../../test/helpers/processes.ts"
import { fileIn, toyRoot } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

const judge = [process.execPath, bundledCommand(), "judge"]
const lost = "examples/lost-record.ndjson"

test.each([`gzip < ${lost} | "$@" -`, `"$@" <(cat ${lost})`])("a violation in a pipe is explained: %s", (line) => {
  expect(inShell("bash", line, judge)).toMatchObject({ code: 1, out: expect.stringContaining("\nLine 14: client bob") })
})

test("the budget ends the wait for a pipe that stays open", () => {
  const line = `exec "$@" --budget 2s <(exec 2> /dev/null; head -3 ${lost}; while kill -0 $$; do sleep 1; done)`
  expect(inShell("bash", line, judge)).toMatchObject({ code: 2, out: expect.stringContaining("The budget ran out") })
})

test("a signal ends the wait for standard input", async () => {
  const [program = "", ...words] = judge
  const child = spawn(program, [...words, lost, "-"], { cwd: packageRoot })
  let out = ""
  child.stdout.on("data", (data: Buffer) => {
    if (out === "") child.kill("SIGTERM")
    out += data.toString()
  })
  expect(await once(child, "close")).toEqual([143, null])
  expect(out).toContain("The command was interrupted before the first operation was checked.")
})

test("a final read of a million records on one line is judged", () => {
  const records = Array.from({ length: 1_000_000 }, (_, offset) => [offset, `client-7 record-${offset}`, 3])
  const events = [
    { format: "quorate-history/1", system: "kafka", config: { otherProducers: true } },
    { process: 1, type: "ok", f: "produce", partition: "t-0", value: "last", offset: 999_999 },
    { process: 1, type: "ok", f: "fetch", partition: "t-0", offset: 0, final: true, records },
  ]
  const file = fileIn(toyRoot(), "million.ndjson", events.map((one) => JSON.stringify(one)).join("\n"))
  const { code, out } = inShell("sh", '"$@"', [...judge, file])
  expect([code, out.length < 5000]).toEqual([1, true])
  expect(out).toContain("record-999999")
})
