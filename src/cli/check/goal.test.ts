import { expect, test } from "vitest"
import { quorate, toyRoot } from "../../../test/helpers/toy-io.ts"

const run = (...options: readonly string[]) => quorate(toyRoot(), ["check", ...options])

test.each([["random"], ["exhaustive"]])("a goal is reached by a shortest way: %s", (engine) => {
  const { code, out } = run("--goal", "both-full", "--engine", engine, "--steps")
  expect(code).toBe(0)
  expect(out).toContain("✓ reached")
  expect(out).toContain("Reached: both-full, in 2 steps")
  expect(out).not.toContain("Violated")
})

test("a program gets the steps, and no violation", () => {
  const { out } = run("--goal", "both-full", "--engine", "exhaustive", "--json")
  const { verdict, violation, reached } = JSON.parse(out)
  expect([verdict, violation, reached.length]).toEqual(["reached", null, 2])
})

test("a goal that no state reaches ends with the exit code of an unreached goal", () => {
  const { code, out } = run("--goal", "both-full", "--engine", "exhaustive", "--depth", "2")
  expect(code).toBe(3)
  expect(out).toContain("✗ unreached")
})

test("a name that is no goal gets the nearest one", () => {
  expect(run("--goal", "both-ful")).toMatchObject({ code: 64, err: expect.stringContaining("did you mean both-full?") })
  expect(run("--goal", "both-full", "--property", "never-the-target").code).toBe(64)
})
