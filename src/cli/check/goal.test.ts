import { expect, test } from "vitest"
import { quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { toySystems } from "../../../test/helpers/toys/toy-systems.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"

const toys = { root: toyRoot(), systems: toySystems }
const run = (...options: readonly string[]) => quorate(toys.root, ["check", ...options])

test.each([
  ["random", "transcripts/goal-random.txt"],
  ["exhaustive", "transcripts/goal-exhaustive.txt"],
] as const)("a goal is reached by a shortest way: %s", async (engine, transcript) => {
  const { code, out } = await expectTranscript(
    transcript,
    ["check", "--goal", "both-full", "--engine", engine, "--steps"],
    toys,
  )
  expect([code, out]).toEqual([0, expect.stringContaining("Reached: both-full, in 2 steps")])
})

test("a program gets the steps, and no violation", () => {
  const { out } = run("--goal", "both-full", "--engine", "exhaustive", "--json")
  const { verdict, outcome, violations, reached } = JSON.parse(out)
  expect([verdict, outcome, violations, reached.length]).toEqual(["passed", "reached", [], 2])
})

test("a goal that no state reaches ends with the exit code of an unreached goal", async () => {
  const command = ["check", "--goal", "both-full", "--engine", "exhaustive", "--depth", "2"]
  expect(await expectTranscript("transcripts/goal-unreached.txt", command, toys)).toMatchObject({ code: 3 })
})

test("a name that is no goal gets the nearest one", () => {
  expect(run("--goal", "both-ful")).toMatchObject({ code: 64, err: expect.stringContaining("did you mean both-full?") })
  expect(run("--goal", "both-full", "--property", "never-the-target").code).toBe(64)
})
