import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { quorate } from "../../../test/helpers/toy-io.ts"
import type { GlossaryEntry } from "../../formats/spec/terms.ts"
import { packageRoot } from "../../support/package-root.ts"

const explain = (...words: readonly string[]) => quorate(packageRoot, ["explain", ...words], {}, undefined, systems)

test.each([["ISR"], ["isr"], ["In-Sync replicas"], ["in", "sync", "replicas"]])("%s %s %s", (...words) => {
  const { code, out } = explain(...words.filter((word) => word !== undefined))
  expect(code).toBe(0)
  expect(out).toMatch(/^ISR\n {2}The in-sync replicas/)
  expect(out).toContain("broker 3 is fenced and leaves")
  expect(out).toContain("Rule kafka.isr-expansion: ")
})

test.each([
  ["invariant", "invariant (also: always, safety"],
  ["Safety", "invariant ("],
  ["promise", "property (also: promise)"],
  ["tape", "recording (also: tape)"],
  ["wrong model", "mutant ("],
  ["budgets", "budget ("],
  ["liveness", "liveness property (also: afterHealing"],
  ["mutant", "mutant (also: wrong model)\n  A model with a rule that is wrong on purpose."],
  ["cluster-heals", "cluster-heals\n  Once faults stop, the cluster recovers. Its parts: ensemble-recovers, "],
  ["candidate-5", "missed-epoch (also: CANDIDATE-5)\n  A leader that missed"],
])("%s leads to the usual term", (word, start) => {
  expect(explain(word).out.slice(0, start.length)).toBe(start)
})

test.each([
  ["guarantee", /exemptions.*quorate test/],
  ["lag", /follower.*consumer group/],
  ["unclean shutdown", /crash.*ELR/],
])("%s has the meaning that the page on guarantees uses", (word, meaning) => {
  expect(JSON.parse(explain(word, "--json").out).says).toMatch(meaning)
})

test("a bug of a current release says what real servers did", () => {
  expect(JSON.parse(explain("early-answer", "--json").out).says).toContain("Reproduced on real servers of kafka-4.4.0")
})

test("no two entries share a word", () => {
  const { terms }: { terms: readonly GlossaryEntry[] } = JSON.parse(explain("--json").out)
  const words = terms.flatMap(({ term, also }) => [term, ...also]).map((word) => word.toLowerCase())
  expect(words).toContain("mutant")
  expect(words.filter((word, index) => words.indexOf(word) !== index)).toEqual([])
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

test("the run of split brain has two servers that lead", () => {
  expect(explain("split-brain").out).toMatch(/leads \d.* leads \d/)
})

const readme = readFileSync(join(packageRoot, "README.md"), "utf8")
  .replaceAll(/```.*?```|`.*?`|\]\(.*?\)/gs, "")
  .replaceAll(/\s+/g, " ")
const isUnknown = (word: string): boolean => explain(word).code !== 0

test("the README's acronyms, KIPs, and names in mixed case or bold are explained", () => {
  const names = new Set(readme.match(/\b[A-Z][a-z]*[A-Z]\w*(?:-\d+)?|(?<=\*\*)[\w-]+(?=\*\*)/g))
  const general = ["TypeScript", "JUnit", "CPU", "BENCHMARKS"]
  expect(names).toContain("KRaft")
  expect([...names].filter((name) => !general.includes(name) && isUnknown(name))).toEqual([])
})

// No pattern tells these from ordinary words.
test("other terms that a new user meets are explained", () => {
  const terms =
    `model checker, property tester, cluster, crashes, network partitions, properties, acknowledged record, shrinks,
    violation, counterexample, split brain, actions, arbitrary, twin, rule, seed, draft, engine, steps, traces, depth first,
    exhaustive search, follower, high watermark, leader change, in-sync replica, leader election, truncates, data loss, faults,
    scenario, reachable state, invariant, two-phase commit, known bugs, consumer group, rebalancing, wire protocol, broker, locks,
    races, Raft, replicated log, client history, Random runs, proof, transactions, Share groups, tiered storage,
    quotas, compaction, Mutation score, specification, Spin`.split(/,\s+/)
  expect(terms.filter(isUnknown)).toEqual([])
})
