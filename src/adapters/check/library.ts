import { assertPass } from "../../report/assert.ts"
import { connectInProcess } from "../connect/in-process.ts"
import type { NodeAdapter, NodeReport } from "../protocol/node-types.ts"
import type { ImplementationAdapter, ImplementationOptions, ImplementationReport } from "../protocol/types.ts"
import type { AdapterReport } from "../result/finished-run.ts"
import { AdapterCheck } from "./check.ts"

/**
 * Runs random failures, network partitions, writes and topic changes on your system and on the model, and compares them after
 * each event. With the subject `nodes`, it also decides the fate of each message.
 * It shrinks and saves the first difference. It rejects with the code `BAD_ADAPTER` if the adapter itself fails.
 *
 * @example
 * const report = await testImplementation({ subject: "quorum", start: ({ nodes }) => new MyRaftCluster(nodes) })
 * console.log(report.text)
 */
export function testImplementation(adapter: NodeAdapter, options?: ImplementationOptions): Promise<NodeReport>
export function testImplementation(
  adapter: ImplementationAdapter,
  options?: ImplementationOptions,
): Promise<ImplementationReport>
export async function testImplementation(
  adapter: ImplementationAdapter | NodeAdapter,
  options: ImplementationOptions = {},
): Promise<AdapterReport> {
  return new AdapterCheck([connectInProcess(adapter)], options).run()
}

/**
 * Runs `testImplementation` as a test assertion. Throws with the text of the report unless the verdict is `passed`.
 *
 * @example
 * await assertImplementation({ subject: "partition", start: (setup) => new MyLog(setup) })
 */
export function assertImplementation(adapter: NodeAdapter, options?: ImplementationOptions): Promise<NodeReport>
export function assertImplementation(
  adapter: ImplementationAdapter,
  options?: ImplementationOptions,
): Promise<ImplementationReport>
export async function assertImplementation(
  adapter: ImplementationAdapter | NodeAdapter,
  options: ImplementationOptions = {},
): Promise<AdapterReport> {
  return assertPass(await new AdapterCheck([connectInProcess(adapter)], options).run(), ({ violations, text }) => {
    const file = violations[0]?.file
    if (file === undefined) return text
    return `${text}\n  To run it again, pass { replay: ${JSON.stringify(file)} } as the second argument`
  })
}
