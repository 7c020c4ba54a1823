import { assertPass } from "../../src/report/assert.ts"
import { formatReport } from "./messages/report-lines.ts"
import { plainStyle } from "./messages/style.ts"
import type { TestOptions } from "./options.ts"
import type { TestReport } from "./report.ts"

/**
 * Sends random requests to a live server, compares each response with a strict model, and shrinks each divergence.
 * `url` is `kafka://HOST:PORT` or `zookeeper://HOST:PORT`. A request can crash a faulty server, so never test one that
 * is in production.
 *
 * @example
 * const report = await testServer("kafka://localhost:9092", { features: ["transactions"] })
 * console.log(report.verdict, report.violations.map(({ id }) => id))
 */
export async function testServer(url: string, options: TestOptions = {}): Promise<TestReport> {
  // A program that tests no server does not load the wire layer.
  const [{ checkOptions }, tester] = await Promise.all([import("./check-options.ts"), import("./test-server.ts")])
  checkOptions(url, options)
  return tester.testServer(url, options)
}

/**
 * Runs `testServer` as a test assertion. Throws with the text of the report unless the verdict is `passed`.
 *
 * @example
 * await assertServer("kafka://localhost:9092", { known: ["aborted-records-stay-hidden"] })
 */
export async function assertServer(url: string, options: TestOptions = {}): Promise<TestReport> {
  return assertPass(await testServer(url, options), (report) =>
    formatReport({ ...options, report }, plainStyle).join("\n"),
  )
}
