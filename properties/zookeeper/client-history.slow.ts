import fc from "fast-check"
import { expect, test } from "vitest"
import { modelRun } from "../../src/engine/index.ts"
import { zooKeeper, zooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { verdictOn } from "../../test/generated/judge-quickly.ts"
import { runs, some } from "../../test/thorough.ts"
import { buildClientHistory } from "./client-history.ts"

interface Given {
  readonly servers?: number
  readonly zookeeper?: object
  readonly budgets?: object
}

const failures = { serverCrashes: 2, cuts: 2, sessionExpiries: 1, clientCrashes: 1 }
const requests = { writes: 4, reads: 3, plainReads: 3, creates: 3, closes: 1, watches: 3, locks: 2 }

/** What clients see while servers fail, in random runs. */
function* histories({ budgets = {}, ...given }: Given, numRuns: number) {
  const model = zooKeeper(
    zooKeeperConfig.parse({ clients: 2, ...given, budgets: { ...failures, ...requests, ...budgets } }),
  )
  const run = modelRun(model, [], { depth: 200 })
  // One run at a time, since a search for a violation ends early.
  for (let seed = 1; seed <= numRuns; seed += 1)
    for (const { steps } of fc.sample(run, { seed, numRuns: 1 })) yield buildClientHistory(model, steps)
}

test.each(["atomic", "zab", "server"])("clients see nothing impossible of an ensemble with grain %s", (grain) => {
  let events = 0
  for (const history of histories({ zookeeper: { grain } }, runs(60))) {
    expect(verdictOn(history), history.map((event) => JSON.stringify(event)).join("\n")).toBe("allowed")
    events += history.length
  }
  expect(events).toBeGreaterThan(runs(60) * 20)
})

test.each(
  some([
    ["a watch fires more than once", { zookeeper: { watches: "everyTime" } }],
    ["a response arrives before the event of a watch", { zookeeper: { watches: "replyFirst" } }],
    [
      "two of four servers elect a leader, and two commit a write",
      {
        servers: 4,
        zookeeper: { writeQuorum: "half", electionQuorum: "half", electors: "anyQuorum" },
        budgets: { cuts: 6 },
      },
    ],
    ["ephemeral nodes remain after the end of their session", { zookeeper: { sessionEnd: "keepsEphemerals" } }],
  ] as const),
)("mutant, found from client lines alone: %s", (_, given) => {
  const isFound = () => {
    for (const history of histories(given, 200)) if (verdictOn(history) === "violated") return true
    return false
  }
  expect(isFound()).toBe(true)
})
