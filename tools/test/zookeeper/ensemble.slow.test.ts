import { expect, onTestFinished, test } from "vitest"
import type { FakeServerBug } from "../../../test/helpers/fake-zookeeper/flaws.ts"
import { type FakeZooKeeper, startFakeZooKeeper } from "../../../test/helpers/fake-zookeeper/index.ts"
import type { CommandCall } from "../../strict/core/feature.ts"
import type { TestOptions } from "../options.ts"
import { testServer } from "../test-server.ts"

async function start(flaw?: FakeServerBug, nodes?: readonly string[]): Promise<FakeZooKeeper> {
  const fake = await startFakeZooKeeper(flaw, nodes)
  onTestFinished(fake.close)
  return fake
}

const replaying = (call: Omit<CommandCall, "age">, count = 1): TestOptions => ({
  replay: Array(count).fill({ id: "a case", calls: [{ age: 0, client: 0, place: 0, ...call }] }),
})

const create = replaying({ command: "create" })

const multi = replaying({ command: "multiWithSet", first: "none", last: "none", middlePlace: 0 })

test("a server with other people's nodes is tested only on request, and keeps them", async () => {
  const nodes = ["/keeper", "/quorate-test-old", "/d", "/c", "/b", "/a"]
  const fake = await start(undefined, nodes)
  await expect(testServer(fake.url, create)).rejects.toMatchObject({
    code: "USAGE",
    message: expect.stringMatching(/other people's nodes: a, b, c and 1 more\..*--allow-shared/),
  })
  expect(await testServer(fake.url, { ...create, allowShared: true })).toMatchObject({ verdict: "passed" })
  expect(fake.paths()).toEqual(nodes)
})

test("with a path in the URL, only the nodes below it count, and the test writes only there", async () => {
  const fake = await start("refuses every delete", ["/kafka", "/test"])
  const { leftovers } = await testServer(`${fake.url}/test/`, create)
  expect(leftovers).toEqual([expect.stringMatching(/^\/test\/quorate-test-\w+-1$/), expect.stringMatching(/-2$/)])
  const made = fake.paths().slice(2)
  expect(made.filter((path) => !leftovers.some((root) => path.startsWith(root)))).toEqual([])
})

test.each([
  ["/missing", "the node /missing of the URL does not exist"],
  ["/a/../b", "expected the path of a node"],
  ["//a", "expected the path of a node"],
])("the path %s is refused", async (path, message) => {
  const { url } = await start()
  await expect(testServer(url + path, create)).rejects.toMatchObject({
    code: "USAGE",
    message: expect.stringContaining(message),
  })
})

test("an address at which nobody listens, or nobody greets, is named", async () => {
  const [healthy, silent, gone] = await Promise.all([start(), start("never greets"), start()])
  const address = gone.url.replace("zookeeper://", "")
  await gone.close()
  await expect(testServer(`${healthy.url},${address}`, create)).rejects.toMatchObject({
    code: "UNREACHABLE",
    message: expect.stringContaining(address),
  })
  await expect(testServer(silent.url, { ...create, timeout: 0.05 })).rejects.toMatchObject({ code: "UNREACHABLE" })
})

test("requests at which a server closes the connection are not offered, and no run sends them", async () => {
  const { url } = await start("closes at newer requests")
  const report = await testServer(url, { features: ["nodes", "create2", "sessions", "resumed-watches"], runs: 4 })
  expect(report).toMatchObject({ verdict: "passed", violations: [], tolerated: [] })
  const lacking = report.features.filter(({ status }) => status === "not offered").map(({ reason }) => reason)
  expect(lacking).toEqual(["create2", "addWatch", "setWatches"])
  expect(report.versions.map(({ offered }) => offered)).toEqual([
    [1, 1],
    [1, 1],
  ])
})

const unanswered: [FakeServerBug, TestOptions, string, RegExp][] = [
  ["closes at a multi", multi, "multi", /closed the connection/],
  ["cuts the answer to a multi short", multi, "multi", /cannot be read/],
  ["announces gigabytes at a multi", multi, "multi", /2000000000 bytes/],
  ["lists two billion children", replaying({ command: "read", f: "children", isBlind: false }), "children", /memory/],
  ["answers waiting requests backwards", replaying({ command: "pipeline" }), "pipeline", /before an earlier one/],
  ["hangs at a multi", { ...multi, timeout: 3 }, "multi", /no response within 3 s/],
]

test.each(unanswered)("a server that %s gives a finding", async (flaw, options, f, answer) => {
  const { url } = await start(flaw)
  const { verdict, violations: divergences } = await testServer(url, options)
  expect([verdict, ...divergences.map(({ id }) => id)]).toEqual(["violated", `requests-are-answered/${f}`])
  expect(divergences[0]?.lines.at(-1)?.answer).toMatch(answer)
})

test("an interrupt leaves no node", async () => {
  const fake = await start()
  const report = await testServer(fake.url, { shouldStop: () => fake.paths().length > 6 })
  expect(report).toMatchObject({ stoppedBy: "interrupt", leftovers: [] })
  expect(fake.paths()).toEqual([])
})

test("64 runs at once stay below ZooKeeper's usual limit of 60 connections", async () => {
  const fake = await start()
  const report = await testServer(fake.url, { ...replaying({ command: "setAndSyncElsewhere" }, 64), parallel: 64 })
  expect(report).toMatchObject({ verdict: "passed", runs: 64 })
  expect(fake.mostConnections()).toBeLessThan(60)
})
