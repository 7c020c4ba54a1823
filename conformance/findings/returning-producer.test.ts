import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { historyOf, judgeHistory } from "../../src/index.ts"
import { packageRoot } from "../../src/support/package-root.ts"

/** `npm run finding -- returning-producer` recorded these histories with Kafka 4.4.0. */
const linesOf = (name: string) =>
  readFileSync(join(packageRoot, "conformance/findings/histories", `${name}.ndjson`), "utf8").split("\n")

const judge = (lines: readonly string[]) => judgeHistory(historyOf(lines))

test("judge rejects the commit of a producer that was fenced", () => {
  const { verdict, violation } = judge(linesOf("returning-producer"))
  expect([verdict, violation?.property]).toEqual(["violated", "successors-fence"])
})

test("without the requests of the successor, it still rejects the history for the lost record", () => {
  const { violation } = judge(linesOf("returning-producer").filter((line) => !line.includes('"process":"B"')))
  expect(violation?.property).toBe("acknowledged-records-survive")
})

test("judge allows the history of the control run", () => {
  expect(judge(linesOf("returning-producer-control")).verdict).toBe("passed")
})
