import { setTimeout as sleep } from "node:timers/promises"
import { expect, onTestFinished, test } from "vitest"
import { startGroupStages } from "./group-stage.ts"
import { groupScripts } from "./scripts.ts"

test("real Kafka shows each defect of groups, and no control run does", async () => {
  const stages = await startGroupStages({ release: "kafka-4.4.0" })
  onTestFinished(stages.close)
  const runs = Object.entries(groupScripts).map(async ([name, script], at) => {
    const play = (suffix: string) => stages.play(script, name + suffix, { isControl: suffix === "-control", say() {} })
    await sleep(500 * at)
    const [first, control] = await Promise.all([play(""), play("-control")])
    // Two scripts must hit a window of a few seconds, which a busy machine can miss.
    return [name, first || (await play("-again")), control]
  })
  expect(await Promise.all(runs)).toEqual(Object.keys(groupScripts).map((name) => [name, true, false]))
})
