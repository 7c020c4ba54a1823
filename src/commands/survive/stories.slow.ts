import { expect, test } from "vitest"
import { described, meaning } from "../../../test/operator-files.ts"
import { incidentsOf } from "./losses.ts"
import { groupsOf } from "./placements.ts"
import { presentRun } from "./runs/run.ts"
import { shortestLosses } from "./stories.ts"

test.each([
  { kafka: "0.10.2", minInsyncReplicas: 1 },
  { kafka: "3.9", minInsyncReplicas: 2 },
  { kafka: "3.9", controllers: 3, minInsyncReplicas: 1, uncleanElection: true },
  { controllers: 3, minInsyncReplicas: 2 },
])("the shortcuts of the search lose no story: %j", (given) => {
  const { layout } = meaning([described("orders", "", "1,2,3", "1,2,3/1,2", "1,2,3/1")], given)
  for (const { example } of groupsOf(layout, layout.topics)) {
    const run = presentRun(layout, example)
    const lengths = (takesShortcuts: boolean) => {
      const { withDisks, withoutDisk } = shortestLosses(
        run,
        incidentsOf(run),
        { withDisks: 4, withoutDisk: 4 },
        takesShortcuts,
      )
      return [withDisks?.length, withoutDisk?.length]
    }
    expect(lengths(true)).toEqual(lengths(false))
  }
})
