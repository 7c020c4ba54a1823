import { test } from "vitest"
import { historyOf, judgeHistory } from "../../src/index.ts"
import { offlinePartition } from "./offline-partition.ts"
import { skippedMarker } from "./skipped-marker.ts"

// The control runs would double the time. `histories.test.ts` judges what their clients saw.
test.concurrent.for([
  { name: "skipped-marker", finding: skippedMarker },
  { name: "offline-partition", finding: offlinePartition },
])("$name: real Kafka skips the marker of a commit, and the next abort loses its record", async (run, { expect }) => {
  const rows: string[] = []
  const [release] = run.finding.releases
  const { history, logs } = await run.finding.reproduce({ release, isControl: false, say: (row) => rows.push(row) })

  expect(logs.join("\n")).toMatch(/Couldn't find leader endpoint for partitions .*orders-0/)
  expect(rows.join("\n")).toContain("read_committed returns p1, and orders is stuck")
  expect(rows.at(-1)).toContain("o1 o2 ABORT")
  expect(judgeHistory(historyOf(history.lines)).violation?.property).toBe("acknowledged-records-survive")
})
