import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { quorate } from "../../../test/toy-io.ts"
import { packageRoot } from "../../spec/package-root.ts"

const explain = (...words: readonly string[]) => quorate(packageRoot, ["explain", ...words], {}, undefined, systems)

test.each([["ISR"], ["isr"], ["In-Sync replicas"], ["in", "sync", "replicas"]])("%s %s %s", (...words) => {
  const { code, out } = explain(...words.filter((word) => word !== undefined))
  expect(code).toBe(0)
  expect(out).toMatch(/^ISR\n {2}The in-sync replicas/)
  expect(out).toContain("broker 3 leaves the ISR")
  expect(out).toContain("Rule kafka.isr-expansion: ")
})

test("a program gets the steps and the sources", () => {
  const { term, rules, steps } = JSON.parse(explain("unclean", "election", "--json").out)
  expect(term).toBe("unclean leader election")
  expect(rules[0].source.repo).toBe("apache/kafka")
  expect(steps.length).toBeGreaterThan(5)
})

test("without a word, all are listed; an unknown one gets the nearest", () => {
  expect(explain().out).toContain("quorum\n  A quorum is more than half of the servers")
  expect(explain("quorom")).toMatchObject({ code: 64, err: expect.stringContaining("did you mean quorum?") })
})
