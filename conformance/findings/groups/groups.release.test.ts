import { setTimeout as sleep } from "node:timers/promises"
import { expect, onTestFinished, test } from "vitest"
import { startJavaConsumers } from "./java-consumers.ts"
import { groupScripts } from "./scripts.ts"

test("real Kafka shows each bug of groups, and no control run does", async () => {
  const consumers = await startJavaConsumers({ release: "kafka-4.4.0" })
  onTestFinished(consumers.close)
  const runs = Object.entries(groupScripts).map(async ([name, script], at) => {
    const perform = (suffix: string) =>
      consumers.perform(script, name + suffix, { isControl: suffix === "-control", say() {} })
    await sleep(500 * at)
    const [first, control] = await Promise.all([perform(""), perform("-control")])
    // Two scripts must hit a window of a few seconds, which a busy machine can miss.
    return [name, first || (await perform("-again")), control]
  })
  expect(await Promise.all(runs)).toEqual(Object.keys(groupScripts).map((name) => [name, true, false]))
})
