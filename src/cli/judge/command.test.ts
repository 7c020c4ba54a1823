import { join } from "node:path"
import { expect, test } from "vitest"
import { fileIn, quorate, toyRoot } from "../../../test/toy-io.ts"
import { packageRoot } from "../../spec/package-root.ts"

const root = toyRoot()
const judge = (...argv: readonly string[]) => quorate(root, ["judge", ...argv])

const lost = join(packageRoot, "examples/lost-record.ndjson")
const lines = [
  '{"format":"quorate-history/1","system":"kafka"}',
  '{"process":1,"type":"invoke","f":"produce","partition":"orders-0","value":"r0"}',
  '{"process":1,"type":"ok","offset":0}',
]
const good = fileIn(root, "good.ndjson", lines.join("\n"))

test("several histories are judged, and the exit code is that of the worst", () => {
  const { code, out } = judge(good, lost)
  expect(code).toBe(1)
  expect(out).toMatch(/^✓ allowed: .*good\.ndjson[\s\S]*^✗ violated: .*lost-record\.ndjson[\s\S]*^Line 14: /m)
  expect(JSON.parse(judge("--json", good, lost).out)).toMatchObject({
    results: [{ verdict: "allowed" }, { verdict: "violated", line: 14 }],
  })
})

test("a last line that was cut off is named", () => {
  const { code, out } = judge(fileIn(root, "cut.ndjson", `${lines.join("\n")}\n{"process":1,"ty`))
  expect(code).toBe(0)
  expect(out).toContain("Left out: line 4. The file ends in the middle of it.")
})

test("the events of an array are counted", () => {
  const offset = '{"process":2,"type":"invoke","f":"fetch","partition":"orders-0","offset":0}'
  const array = `[${[...lines, offset, '{"process":2,"type":"ok","records":[[0,"r7"]]}'].join(",")}]`
  const { code, out } = judge(fileIn(root, "array.json", array))
  expect(code).toBe(1)
  expect(out).toContain("Event 5: client 2 reads orders-0 from offset 0 → r7 at 0")
  expect(out).toContain("This answer is impossible, whatever the others say:\n")
})
