import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { historyOf, judgeHistory } from "../../src/index.ts"
import { packageRoot } from "../../src/support/package-root.ts"

/** What the clients of real Kafka saw, as `npm run NAME -- --out FILE` wrote it. */
function judge(name: string) {
  const text = readFileSync(join(packageRoot, "conformance/findings/histories", `${name}.ndjson`), "utf8")
  return judgeHistory(historyOf(text.trimEnd().split("\n")))
}

test.each([
  ["torn-transaction", "one-outcome", "sends p1 to payments-0"],
  ["unlisted-partition", "acknowledged-records-survive", "sends o1 to orders-0"],
  ["skipped-marker", "acknowledged-records-survive", "sends o1 to orders-0"],
  ["offline-partition", "acknowledged-records-survive", "sends o1 to orders-0"],
])("the judge rejects the history of %s by %s, and allows that of its control", (name, property, lost) => {
  const { verdict, violation } = judge(name)

  expect(verdict).toBe("violated")
  expect(violation?.property).toBe(property)
  expect(violation?.matters[0]?.request).toContain(lost)
  expect(judge(`${name}-control`).verdict).toBe("passed")
})
