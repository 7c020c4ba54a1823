import { expect, test } from "vitest"
import { verdictOn } from "../../../../test/helpers/generated/judge-quickly.ts"
import { alterations } from "../../../../test/helpers/generated/wrong-zookeeper-history.ts"
import { zooKeeperHistory } from "../../../../test/helpers/generated/zookeeper-history.ts"

const histories = 40

const generated = (seed: number) => [...zooKeeperHistory({ operations: 40, seed, lost: 0.05, watches: true })]

test.each(["zxid", "version", "value"] as const)("generated histories are allowed, with %s", (tells) => {
  for (let seed = 1; seed <= histories; seed += 1) {
    const events = [...zooKeeperHistory({ operations: 40, seed, tells, lost: 0.05, watches: seed % 2 === 0 })]
    expect(verdictOn(events)).toBe("passed")
  }
})

test.each(Object.entries(alterations))("%s: at least 95 % of such histories are refused", (_, alter) => {
  const verdicts = Array.from({ length: histories }, (_unused, seed) => alter(generated(seed + 1), seed))
    .filter((events) => events !== undefined)
    .map(verdictOn)
  expect(verdicts.length).toBeGreaterThan(histories / 2)
  expect(verdicts.filter((one) => one === "violated").length / verdicts.length).toBeGreaterThanOrEqual(0.95)
})
