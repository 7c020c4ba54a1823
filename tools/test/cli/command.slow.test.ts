import { readFileSync } from "node:fs"
import { join } from "node:path"
import { afterAll, beforeAll, describe, expect, test } from "vitest"
import type { Io } from "../../../src/cli/io.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { type FakeZooKeeper, startFakeZooKeeper } from "../../../test/helpers/fake-zookeeper/index.ts"
import { fileIn, quorate, quorateLive, toyRoot } from "../../../test/helpers/toy-io.ts"
import { liveSystems, selectRules } from "../catalog.ts"

const root = toyRoot()
const run = (words: readonly string[], changes?: Partial<Io>) => quorateLive(root, ["test", ...words], changes)
const briefly = ["--feature", "nodes", "--runs", "6"]

let right: FakeZooKeeper
let wrong: FakeZooKeeper
beforeAll(async () => {
  right = await startFakeZooKeeper()
  wrong = await startFakeZooKeeper("returns the name for the path")
})
afterAll(() => Promise.all([right.close(), wrong.close()]))

test("a broken guarantee fails the test, and the printed commands replay and accept it", async () => {
  const cases = join(root, "my cases.yaml")
  const junit = join(root, "results.xml")
  const { code, out } = await run([wrong.url, ...briefly, "--save", cases, "--junit", junit])
  expect([code, out]).toEqual([1, expect.stringContaining("\n✗ create-returns-its-path (nodes, guarantee)\n")])
  expect(readFileSync(junit, "utf8")).toMatch(/name="create-returns-its-path".*\n *<failure/)

  const [replay = [], accept = []] = [...out.matchAll(/^ {2}quorate test (.*) ['"](.*)['"]$/gm)].map(
    ([, words = "", file = ""]) => [...words.split(" "), file],
  )
  expect(await run(replay)).toMatchObject({ code: 1, out: expect.stringContaining("✗ create-returns-its-path") })
  expect(await run(accept)).toMatchObject({ code: 0, out: expect.stringContaining("known: create-returns-its-path") })
  expect(await run([right.url, "--replay", cases])).toMatchObject({
    code: 0,
    out: expect.stringContaining("Not reproduced: create-returns-its-path"),
  })
})

test("a right server passes, and --json is all of stdout", async () => {
  const { code, out } = await run([right.url, ...briefly, "--seed", "7", "--json"])
  expect([code, JSON.parse(out)]).toEqual([0, expect.objectContaining({ verdict: "passed", seed: 7, runs: 6 })])
})

test("Ctrl-C stops the test, which cleans up and reports", async () => {
  let isInterrupted = false
  const io = { isInterrupted: () => (isInterrupted ||= right.paths().length > 2) }
  const { code, out } = await run([right.url, "--budget", "1h"], io)
  expect([code, out]).toEqual([130, expect.stringMatching(/^\? undecided: .*But the test was interrupted/s)])
  expect(right.paths()).toEqual([])
})

test("a server that cannot be reached has an exit code of its own", async () => {
  const gone = await startFakeZooKeeper()
  await gone.close()
  const { code, out } = await run([gone.url, "--json"])
  expect([code, JSON.parse(out).error.code]).toEqual([69, "UNREACHABLE"])
})

describe("a mistake is refused before the test begins", () => {
  const known = fileIn(root, "known.txt", "create-returns-its-path")
  const cases = fileIn(root, "cases.yaml", "system: zookeeper\ndivergences: [{ id: zxids-rise, calls: [] }]")

  test.each([
    [["other"], 64, "expected one URL"],
    [["--feature", "mutli"], 64, "did you mean multi?"],
    [["--timeout", "2h"], 64, "at most 3600s"],
    [["--fault", " "], 64, "expected a command"],
    [["--replay", cases, "--runs", "5"], 64, "takes no --runs"],
    [["--replay", cases, "--feature", "multi"], 64, "has no case of multi"],
    [["--known", known, "--save", known], 64, "would overwrite the file of --known"],
    [["--html", join(root, "page.txt")], 64, "ends with .html"],
    [["--junit", join(root, "missing/results.xml")], 74, "there is no folder"],
    [["--save", root], 74, "found a folder"],
    [["--known", fileIn(root, "escape.txt", "\u001b[2J")], 65, "found \\u001b[2J"],
  ])("%j", async (words, code, message) => {
    const untouched = await startFakeZooKeeper()
    const result = await run([untouched.url, ...words])
    await untouched.close()
    expect(result).toMatchObject({ code, out: "", err: expect.stringContaining(message) })
    expect(untouched.mostConnections()).toBe(0)
  })
})

test("--rules lists every rule without a server, or those of a system and a feature", async () => {
  expect(JSON.parse((await run(["--rules", "--json"])).out)).toEqual({ rules: selectRules(liveSystems) })
  const { out } = await run(["--rules", "zookeeper", "--feature", "multi"])
  expect(out).toMatch(/^ZooKeeper: multi\n {2}\S+ \(guarantee\)\n.*Source: .*\(as ZooKeeper does it\)/s)
  expect(out).not.toContain("ZooKeeper: nodes")
})

test("explain knows the id of a divergence", () => {
  expect(quorate(packageRoot, ["explain", "requests-are-answered/multi"]).out).toMatch(
    /one response in time.*Source: /s,
  )
})
