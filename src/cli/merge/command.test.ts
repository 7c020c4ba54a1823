import { rmSync } from "node:fs"
import { expect, test } from "vitest"
import { type CommandResult, fileIn, narrowTerminal, quorate, rowsOf, toyRoot } from "../../../test/helpers/toy-io.ts"
import { jugs } from "../../../test/helpers/toys/toy-systems.ts"
import { hashData } from "../../commands/check/question.ts"
import { buildId } from "../../support/build-id.ts"
import type { Io } from "../io.ts"

const root = toyRoot()
const shard = (part: string, words: readonly string[] = [], io: Partial<Io> = {}): string =>
  quorate(root, ["check", ...words, "--shard", part, "--json"], io).out
const filesOf = (reports: readonly (string | Uint8Array)[]): readonly string[] =>
  reports.map((report, index) => fileIn(root, `${index + 1}.json`, report))
const merge = (reports: readonly (string | Uint8Array)[], ...words: readonly string[]): CommandResult =>
  quorate(root, ["merge", ...filesOf(reports), ...words])
const timeless = ({ code, out }: CommandResult) => ({ code, out: out.replace(/"seconds": [\d.]+|[\d.]+\s+s$/m, "") })

const first = shard("1/2")
const second = shard("2/2")
const interrupted = shard("2/2", [], { isInterrupted: () => true })

test.each([
  [0, []],
  [1, ["--set", "target=2", "--runs", "40", "--seed", "5"]],
  [1, ["more/dark", "--deadlock"]],
  [0, ["--goal", "both-full"]],
  [3, ["--depth", "2", "--strategy", "uniform"]],
  [2, ["--property", "none"]],
])("shards in any order, one of them twice, give the report of one machine and exit code %i: %j", (code, words) => {
  const reports = ["3/3", "1/3", "2/3", "1/3"].map((part) => shard(part, words))
  for (const form of ["--json", "--changes"])
    expect(timeless(merge(reports, form))).toEqual({ ...timeless(quorate(root, ["check", ...words, form])), code })
})

test("merge needs no scenario file, and reads reports in UTF-16 or formatted again", () => {
  const file = fileIn(root, "own.yaml", "model: jugs\nabout: Krüge.\nconfig: { target: 9 }\nrun: { runs: 50 }\n")
  const one = shard("1/2", [file])
  const other = shard("2/2", [file])
  rmSync(file)
  const merged = merge([Buffer.from(`\ufeff${one}`, "utf16le"), JSON.stringify(JSON.parse(other))], "--verbose")
  expect(merged).toMatchObject({ code: 0, out: expect.stringContaining("Krüge.\n  Random runs: 50 runs") })
})

test("a complete shard replaces one that was stopped", () => {
  const merged = merge([interrupted, first, second, shard("1/2", ["--budget", "20ms"])], "--verbose")
  expect(timeless(merged)).toEqual(timeless(merge([first, second], "--verbose")))
})

test("a pass prints the short report of check, and its details need no new runs", () => {
  const files = filesOf([first, second])
  const printed = (...words: readonly string[]) => timeless(quorate(root, words, narrowTerminal)).out
  const merged = printed("merge", ...files)
  expect(rowsOf(merged)).toBeLessThanOrEqual(10)
  expect(merged.split("Details")[0]).toBe(printed("check").split("Details")[0])
  expect(merged).toContain(" merge REPORT… --verbose")
  expect(quorate(root, ["merge", ...files], { width: 500 }).out).toContain(`merge ${files.join(" ")} --verbose`)
})

test("shards that --budget stopped count with the runs that they made, and the bound is reported", () => {
  const stopped = shard("1/2", ["--budget", "20ms"])
  const { runs } = JSON.parse(stopped)
  expect(runs).toBeLessThan(150)
  const merged = JSON.parse(merge([stopped, second], "--json").out)
  expect(merged).toMatchObject({ verdict: "passed", runs: runs + 150, bounds: [{ bound: "time" }] })
  expect(merge([shard("1/1", ["--budget", "0.1ms"])]).code).toBe(2)
})

/** The second shard as a build with other behaviour would write it. */
function ofOtherBuild(): string {
  const { checksum: _, ...content } = JSON.parse(second).shard
  content.tally.steps += 1
  return JSON.stringify({ shard: { ...content, checksum: hashData(content) } })
}

/** A shard as a build with another id, or with none, would write it. */
function withBuild(report: string, build: string | undefined): string {
  const { checksum: _, build: _own, ...rest } = JSON.parse(report).shard
  const content = { ...rest, ...(build && { build }) }
  return JSON.stringify({ shard: { ...content, checksum: hashData(content) } })
}

test("shards from before build ids are merged with a note", () => {
  const merged = merge([withBuild(first, undefined), withBuild(second, undefined)])
  expect(merged).toMatchObject({ code: 0, err: expect.stringContaining("these shards have no build id") })
  expect(merge([first, second]).err).toBe("")
})

test("merge rejects shards that agree with each other, but are not of its own build", () => {
  const merged = merge([first, second].map((report) => withBuild(report, "0123456789ab")))
  expect(merged).toMatchObject({ code: 65, err: expect.stringContaining("1.json: build 0123456789ab wrote it") })
})

test.each([
  [`2.json: build 0123456789ab wrote it, and this is build ${buildId()}.`, [withBuild(second, "0123456789ab")]],
  [`2.json: a build without an id wrote it, but build ${buildId()} wrote`, [withBuild(second, undefined)]],
  ["expected 2 shards, found 1. Missing: 2/2.", [first]],
  ["2.json is shard 2/2 too, and has different results", [second, ofOtherBuild()]],
  ["2.json: its JSON is truncated", [second.slice(0, -40)]],
  ["2.json: the file is empty", [""]],
  ["2.json: expected JSON, found other text", [quorate(root, ["check", "--shard", "2/2"]).out]],
  ["2.json: expected the report of a shard", [quorate(root, ["check", "--json"]).out]],
  ["2.json: this shard ended with an error", [shard("3/2")]],
  ["2.json: its field shard was changed", [second.replace('"from": 150', '"from": 151')]],
  ['2.json: Quorate "1.0.0" wrote it', [second.replace("9.9.9", "1.0.0")]],
  ["2.json: shard 2/2 was interrupted", [interrupted]],
  ["2.json: shard 2/2 ran out of memory", [shard("2/2", [], { memory: () => ({ used: 2, limit: 1 }) })]],
  ["seed is 2 here, and 1 there", [shard("2/2", ["--seed", "2"])]],
  ['property is ["none"] here, and not set there', [shard("2/2", ["--property", "none"])]],
  ["the number of shards is 3 here, and 2 there", [shard("2/3")]],
  ["its scenario or --set differs", [shard("2/2", ["--set", "target=8"])]],
])("merge rejects: %s", (message, others) => {
  expect(merge([first, ...others])).toEqual({ code: 65, out: "", err: expect.stringContaining(message) })
})

test("merge rejects shards of a build with another model", () => {
  const changed = { ...jugs, properties: () => [] }
  const merged = quorate(root, ["merge", ...filesOf([first, second])], {}, undefined, [changed])
  expect(merged).toMatchObject({ code: 65, err: expect.stringContaining("builds a different model here") })
})

test.each([
  ["check --shard 0/4", "from 1/16 to 16/16, found 0/4"],
  ["check --shard 3", "expected a shard such as 3/16"],
  ["check --shard 1/4 --runs 3", "expected at least 4 runs, found 3"],
  ["check --shard 1/4 --engine exhaustive", "--shard is for --engine random"],
  ["check --shard 1/4 default more/dark", "--shard: expected one scenario"],
  ["check --shard 1/4 --known saved", "leave out --shard"],
  ["merge", "found none"],
  ["merge 1.json --seed 2", "expected a known option, found --seed"],
])("%s is an error", (line, message) => {
  expect(quorate(root, line.split(" "))).toMatchObject({ code: 64, err: expect.stringContaining(message) })
})
