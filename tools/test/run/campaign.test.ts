import { expect, test } from "vitest"
import { counterServer, counters } from "../../../test/helpers/toys/toy-counters.ts"
import { decideTest } from "../verdict.ts"
import { TestCampaign } from "./campaign.ts"
import { createResults, listNotes } from "./results.ts"

async function explore(server = counterServer(), plan = {}) {
  const usual = { seed: 1, runs: 40, budget: Infinity, lagTimeout: 60_000, parallel: 4, shouldStop: () => false }
  const search = new TestCampaign({ model: counters, server }, { features: counters.features, ...usual, ...plan })
  await search.explore()
  return search
}

const requestsOf = (search: TestCampaign, id: string) => search.findings.get(id)?.lines.map(({ request }) => request)

test("a right server passes, each rule is counted, and each run cleans up", async () => {
  const server = counterServer()
  const search = await explore(server)
  const results = createResults(counters.features, { offer: undefined }, search, [])
  expect([search.tally.runs, server.open.size, decideTest(results, ["counters"]).verdict]).toEqual([40, 0, "passed"])
  const counts = results.features.flatMap(({ rules }) => rules.map(({ checks }) => checks))
  expect(counts.reduce((a, b) => a + b)).toBe(search.tally.requests)
  expect(Math.min(...counts)).toBeGreaterThan(50)
})

test("a seed gives the same requests", async () => {
  const requests = async (seed: number) => {
    const all: string[] = []
    const server = counterServer((f, value) => all.push(`${f} ${value}`) && value)
    await explore(server, { seed, runs: 5, parallel: 1 })
    return all
  }
  expect(await requests(7)).toEqual(await requests(7))
  expect(await requests(7)).not.toEqual(await requests(8))
})

test.each([1, 2, 3, 4])(
  "a finding shrinks to its few requests, with the smallest arguments (seed %i)",
  async (seed) => {
    const search = await explore(
      counterServer((f, value) => (f === "read" ? Math.min(value, 0) : value)),
      { seed },
    )
    expect(requestsOf(search, "reads")).toEqual(["add 1 to 0", "read 0"])
    expect(search.findings.get("reads")).toMatchObject({ expected: "value 1", repeats: { tries: 3, shown: 3 } })
  },
)

test("a write that always goes wrong is left out, and hides no read", async () => {
  const search = await explore(counterServer((f, value) => (f === "peek" ? value : value + 1)))
  expect([[...search.findings.keys()].sort(), search.tally.spoilers]).toEqual([["adds", "reads"], ["add"]])
  const results = (known: string[]) => createResults(counters.features, { offer: undefined }, search, known)
  expect([["adds"], ["adds", "reads"]].map((known) => decideTest(results(known), []).verdict)).toEqual([
    "violated",
    "passed",
  ])
})

test("only a read that may lag is sent again", async () => {
  const late = (name: string) => {
    let count = 0
    return counterServer((f, value) => (f === name && count++ % 2 === 0 ? -1 : value))
  }
  const plan = { runs: 3, parallel: 1 }
  expect([...(await explore(late("peek"), plan)).findings.keys()]).toEqual([])
  expect([...(await explore(late("read"), plan)).findings.keys()]).toEqual(["reads"])
})

test("a read that lags for ever is a finding", async () => {
  const stale = counterServer((f, value) => (f === "peek" ? -1 : value))
  const search = new TestCampaign(
    { model: counters, server: stale },
    { features: [], seed: 1, runs: 0, budget: Infinity, lagTimeout: 20, parallel: 1, shouldStop: () => false },
  )
  await search.replay([{ id: "peeks", calls: [{ command: "peek", age: 0, counter: 0 }] }])
  expect(requestsOf(search, "peeks")).toEqual(["peek 0"])
})

test("a saved case of a feature that the server lacks is named, and not sent", async () => {
  const features = counters.features.map((feature) => ({ ...feature, lacks: () => "no counters" }))
  const search = new TestCampaign(
    { model: { ...counters, features }, server: counterServer(() => -1) },
    { features: [], seed: 1, runs: 0, budget: Infinity, lagTimeout: 20, parallel: 1, shouldStop: () => false },
  )
  await search.replay([{ id: "peeks", calls: [{ command: "peek", age: 0, counter: 0 }] }])
  expect([search.tally.requests, listNotes(search, true)]).toEqual([0, [expect.stringMatching(/^Not run.*: peeks$/)]])
})

test("a server that dies is one finding, and ends the test", async () => {
  const search = await explore(counterServer((_, value) => (value > 9 ? undefined : value)))
  expect([search.findings.size, search.stoppedBy]).toEqual([1, "server"])
  expect(search.tally.runs).toBeLessThan(40)
  expect(listNotes(search, false).join()).toMatch(
    /Not fully shrunk.*requests-are-answered.*may have stopped the server.*"add \d to/,
  )
  expect(createResults(counters.features, { offer: undefined }, search, []).features[0]?.status).toBe("diverges")
})

test("an interrupt leaves the verdict open, and nothing behind", async () => {
  let requests = 0
  const server = counterServer((_, value) => ++requests && value)
  const search = await explore(server, { shouldStop: () => requests > 30 })
  const results = {
    ...createResults(counters.features, { offer: undefined }, search, []),
    stoppedBy: "interrupt" as const,
  }
  expect([search.stoppedBy, server.open.size, decideTest(results, []).verdict]).toEqual(["interrupt", 0, "undecided"])
  expect(requests).toBeLessThan(40)
})

test("a bug of ours is thrown after all runs have cleaned up", async () => {
  const server = counterServer((_, value) => {
    if (value > 9) throw new Error("a bug")
    return value
  })
  await expect(explore(server)).rejects.toThrow("a bug")
  expect(server.open.size).toBe(0)
})

test("a feature that no run has checked gives no pass", async () => {
  const results = createResults(counters.features, { offer: undefined }, await explore(undefined, { runs: 0 }), [])
  expect([results.features[0]?.status, decideTest(results, ["counters"]).verdict]).toEqual(["not checked", "unreached"])
})
