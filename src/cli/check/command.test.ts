import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { fileIn, quorate, toyDemonstration, toyRoot } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

test("a folder for traces that cannot be written is refused before the search", () => {
  const root = toyRoot()
  const folder = join(fileIn(root, "file", ""), "found")
  const { code, err } = quorate(root, ["check", "--set", "target=5", "--trace-dir", folder])
  expect([code, err]).toEqual([74, expect.stringContaining(`--trace-dir ${folder}: `)])
})

test("a trace that cannot be saved does not cost the result", () => {
  const root = toyRoot()
  const folder = join(root, "found")
  const blocked = { status: () => fileIn(root, "found", ""), isTerminal: true }
  const { code, out } = quorate(root, ["check", "--set", "target=5", "--trace-dir", folder, "--json"], blocked)
  expect([code, JSON.parse(out).violations]).toMatchObject([1, [{ traceFile: null }]])
})

test("the exit code is settled by a violation, unless files are still to be written", () => {
  const root = toyRoot()
  const settledBy = (...options: readonly string[]): readonly number[] => {
    const codes: number[] = []
    const settled = (code: number) => codes.push(code)
    quorate(root, ["check", "default", "default", ...options], { settled })
    return codes
  }
  expect(settledBy()).toEqual([])
  expect(settledBy("--set", "target=5")).toEqual([1, 1])
  expect(settledBy("--set", "target=5", "--trace-dir", join(root, "found"))).toEqual([])
})

test("actions whose budget is 0 are not counted as uncovered", () => {
  const words = ["check", "ensemble", "--engine", "random", "--runs", "1", "--depth", "2", "--changes"]
  const check = (...more: readonly string[]): string =>
    quorate(packageRoot, [...words, "--set", "budgets.cuts=0", ...more], { width: 2_000 }, toyDemonstration, systems)
      .out
  const { actions, withoutBudget } = JSON.parse(check("--json")).coverage
  const out = check()
  expect(out).toContain(` of ${Object.keys(actions).length - withoutBudget.length} actions`)
  expect(out.split("\n").filter((line) => line.includes("CutLink"))).toEqual([
    expect.stringContaining("not counted, because their budget is 0"),
  ])
})
