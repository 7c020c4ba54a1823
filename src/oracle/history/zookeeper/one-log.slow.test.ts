import { expect, test } from "vitest"
import { verdictOn } from "../../../../test/helpers/generated/judge-quickly.ts"
import { explainedByOneLog } from "../../../../test/helpers/generated/one-log.ts"
import { type ZooKeeperEvent, zooKeeperHistory } from "../../../../test/helpers/generated/zookeeper-history.ts"
import { newRandom } from "../../../support/seeded-random.ts"

const histories = 300

/** A small history, often with one answer that may be wrong. */
function smallHistory(seed: number): readonly ZooKeeperEvent[] {
  const random = newRandom(seed)
  const tells = seed % 2 === 0 ? "version" : "value"
  const paths = seed % 3 === 0 ? ["/a", "/a/x"] : ["/a", "/b"]
  const events = [
    ...zooKeeperHistory({ operations: 8, clients: 2 + (seed % 2), paths, lost: 0.2, tells, values: 3, seed }),
  ]
  const shown = events.flatMap(({ type, value, version, exists }, index) =>
    type === "ok" && [value, version, exists].some((part) => part !== undefined) ? [index] : [],
  )
  const at = shown[random.below(Math.max(shown.length, 1))]
  const event = at === undefined ? undefined : events[at]
  if (at === undefined || event === undefined) return events
  if (event.value !== undefined) return events.with(at, { ...event, value: `v${random.below(3)}` })
  if (event.version !== undefined) return events.with(at, { ...event, version: random.below(3) })
  return events.with(at, { ...event, exists: event.exists === false })
}

test("the verdict is that of a search through all orders of the writes", () => {
  const right = { passed: 0, violated: 0 }
  for (let seed = 1; seed <= histories; seed += 1) {
    const [header, ...events] = smallHistory(seed) as [ZooKeeperEvent, ...ZooKeeperEvent[]]
    const sent = events.filter(({ f, session }) => f !== "connect" && session === undefined)
    const verdict = explainedByOneLog(sent) === sent.length ? "passed" : "violated"
    const synced = { ...header, config: { nodes: [], sync: "barrier" } }
    expect(verdictOn([synced, ...sent]), sent.map((event) => JSON.stringify(event)).join("\n")).toBe(verdict)
    right[verdict] += 1
  }
  expect(right.passed).toBeGreaterThan(histories / 3)
  expect(right.violated).toBeGreaterThan(histories / 5)
})
