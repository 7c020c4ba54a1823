import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { ruleChoices } from "../../src/formats/spec/choices.ts"
import { kraftCluster, kraftClusterConfig } from "../../src/model/kraft/index.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { linksOf } from "../helpers/markdown.ts"

const read = (...path: string[]) => readFileSync(join(packageRoot, ...path), "utf8")
const page = read("docs/guides/replication.md")
const rules = [...page.matchAll(/\[`(\w+)`\]\((\.\.\/\.\.\/src\/[^)]+)\)/g)].map(
  ([, name = "", file = ""]) => [name, file] as const,
)
const choices = systems
  .flatMap((system) => ruleChoices(system))
  .flatMap(({ path, values }) => values.map((value) => new RegExp(`\\b${path.at(-1)} [!=]== "${value}"`)))

test("the README links to the page, and the page to the rules", () => {
  expect(linksOf(read("README.md"))).toContain("docs/guides/replication.md")
  expect(rules.map(([name]) => name)).toEqual(
    expect.arrayContaining(["becomeFollower", "serveFollowerFetch", "nextHighWatermark", "isInSync", "decideVote"]),
  )
})

test.each(rules)("%s stands first in its file, fits a screen, and names no version", (name, file) => {
  const [rule = "", first] =
    /^\/\*\*(?:(?!\*\/).)*\*\/\n(?:export )?(?:function|const) (\w+)(?: = )?\(.*?\n(?=\n\S|$(?!\n))/ms.exec(
      read("docs/guides", file),
    ) ?? []
  expect(first).toBe(name)
  expect(rule.split("\n").length).toBeLessThanOrEqual(45)
  expect(rule).not.toMatch(/\b(KIP|KAFKA)-\d|\b\d\.\d+\b/)
  expect(choices.filter((comparison) => comparison.test(rule))).toEqual([])
})

test("the actions that it names exist", () => {
  const config = kraftClusterConfig.parse({ start: "cold", kraft: { grain: "raft" } })
  const actions = kraftCluster(config).actions.map(({ name }) => name)
  const named = [...page.matchAll(/\(`([A-Z]\w+)`\)/g)].map(([, name = ""]) => name)
  expect(named.length).toBeGreaterThan(8)
  expect(named.filter((name) => !actions.includes(name))).toEqual([])
})
