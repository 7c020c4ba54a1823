import { readdirSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { quorate, toyRoot } from "../../../test/helpers/toy-io.ts"
import { readTrace } from "../../formats/trace/read.ts"
import { packageRoot } from "../../support/package-root.ts"

const long = join(packageRoot, "test/search/long-trace.yaml")
const replay = (args: readonly string[], now = () => 0) =>
  quorate(packageRoot, ["replay", ...args], { now }, undefined, systems)

test("209 steps shrink to one screen, and the saved trace violates the same property", () => {
  const folder = join(toyRoot(), "shrunk")
  const { code, out, err } = replay([long, "--shrink", "--trace-dir", folder])
  expect([code, out]).toEqual([1, expect.stringContaining("consumers-notice-truncation is violated")])
  expect(err).toMatch(/^Shrunk from 209 to \d+ steps, and saved as \S+$/)
  const [file = ""] = readdirSync(folder)
  expect(readTrace(join(folder, file), systems).data.steps.length).toBeLessThanOrEqual(25)
})

test("a time limit that ends the shrinking is reported", () => {
  let seconds = 0
  const { code, err } = replay([long, "--shrink", "--budget", "1s"], () => seconds++)
  expect([code, err]).toEqual([1, expect.stringMatching(/no shorter trace\nThe time limit of 1 s ended/)])
})

test.each([
  ["--shrink --set kafka.truncation=fetch", "violates no property"],
  ["--budget 5s", "expected --shrink"],
])("replay KIP-101 %s is rejected", (flags, says) => {
  expect(replay(["KIP-101", ...flags.split(" ")])).toMatchObject({ code: 64, err: expect.stringContaining(says) })
})
