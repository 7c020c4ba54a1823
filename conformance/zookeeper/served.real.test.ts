import { setTimeout as sleep } from "node:timers/promises"
import { expect, onTestFinished, test } from "vitest"
import { historyInFile, judgeHistory } from "../../src/index.ts"
import { temporaryFile } from "../../test/helpers/temporary-file.ts"
import { testServer } from "../../tools/index.ts"
import { startEnsemble } from "../../tools/serve/index.ts"

test("a served ensemble passes `test`, and `judge` allows its history through a crash and a partition of the leader", async () => {
  const ensemble = await startEnsemble({ set: { tickTime: 200, maxSessionTimeout: 60_000 } })
  onTestFinished(() => ensemble.stop())
  const record = temporaryFile("history.ndjson", "")
  const report = await testServer(ensemble.url, {
    runs: 40,
    record,
    faults: 2,
    fault: ({ round }) => sleep(500).then(ensemble.inject(round === 1 ? "crash" : "isolate")),
  })
  expect(report).toMatchObject({ verdict: "passed", violations: [], tolerated: [], leftovers: [] })
  const { verdict, operations } = judgeHistory(historyInFile(record))
  expect(verdict).toBe("passed")
  expect(operations).toBeGreaterThan(30)
})
