import { expect, test } from "vitest"
import { withAlteredResponse } from "../../../../test/helpers/generated/altered-zookeeper-response.ts"
import { byChecker, byModel } from "../../../../test/helpers/generated/judge-quickly.ts"
import { type SessionsSize, zooKeeperSessions } from "../../../../test/helpers/generated/zookeeper-sessions.ts"
import { upTo } from "../../../model/up-to.ts"
import { newRandom } from "../../../support/seeded-random.ts"
import { historyOf } from "../read/history.ts"
import { readLines } from "../read/lines-in.ts"
import type { ZooKeeperEvent } from "./events.ts"
import { createIdReader } from "./ids.ts"
import { zooKeeperHistories } from "./index.ts"
import { sliceFrom, sliceUpTo as upToLine } from "./proof/excerpt.ts"
import { focusOnPaths } from "./proof/focus.ts"
import { search } from "./search/search.ts"
import { buildSteps } from "./steps/build.ts"
import { pathsOf } from "./steps/preconditions.ts"

const tells = ["stat", "zxid", "version", "value"] as const

const generated = (seed: number, size: SessionsSize) => [
  ...zooKeeperSessions({
    seed,
    tells: tells[seed % 4] ?? "stat",
    pipelined: seed % 3 === 0 ? 2 : 1,
    workload: seed % 7 === 0 ? "lock" : "mixed",
    ...size,
  }),
]

test("the checker and the model find the same first impossible answer", () => {
  const counts = { passed: 0, violated: 0, undecided: 0 }
  for (const seed of upTo(400)) {
    const right = generated(seed, { operations: 6, clients: 2, lost: 0.15 })
    const events = seed % 5 === 0 ? right : withAlteredResponse(right, seed)
    const expected = byModel(events, 100)
    counts[expected.verdict] += 1
    if (expected.verdict !== "undecided") expect(byChecker(events), `seed ${seed}`).toEqual(expected)
  }
  expect(counts.passed).toBeGreaterThan(400 / 4)
  expect(counts.violated).toBeGreaterThan(400 / 2)
})

test("a correct history has an order, and no excerpt of it is impossible", () => {
  const effort = { stepLimit: 300, reach: Number.POSITIVE_INFINITY, breadth: 64, depth: 16, shouldStop: () => false }
  const outcomes = upTo(160).flatMap((seed) => {
    const events = generated(seed, { operations: 50, lost: 0.1 })
    const lines = [...readLines<ZooKeeperEvent>(zooKeeperHistories, historyOf(events))]
    const steps = buildSteps(lines, { sync: "leader" }, createIdReader(lines.map(({ event }) => event)))
    expect(search({ steps, nodes: [] }, { ...effort, stepLimit: 10_000 }).kind, `seed ${seed}`).toBe("ordered")
    const { below } = newRandom(seed)
    const paths = steps.flatMap(pathsOf)
    return upTo(4).flatMap(() => {
      const cut = below(events.length)
      const window = upToLine(sliceFrom({ steps, nodes: [] }, cut), cut + below(40))
      const some = upTo(2).map(() => paths[below(paths.length)] as string)
      return [window, focusOnPaths(window, some, cut)].map((excerpt) => search(excerpt, effort).kind)
    })
  })
  expect(outcomes).not.toContain("impossible")
  expect(outcomes.filter((kind) => kind === "stuck").length).toBeLessThan(outcomes.length / 50)
})
