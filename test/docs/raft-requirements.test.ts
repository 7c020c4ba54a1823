import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { bugs, productionBugs } from "../../examples/raft/bugs.ts"
import { adapterRules } from "../../src/adapters/protocol/rules.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { quoted, tableRows } from "../helpers/markdown.ts"
import { raftMutants } from "../helpers/raft-mutants.ts"

const page = readFileSync(join(packageRoot, "docs/reference/raft-requirements.md"), "utf8")
const rows = tableRows(page, "Section").map(([, requirement, rules, flaws]) => ({
  requirement,
  rules: quoted(rules),
  flaws: quoted(flaws),
}))

test("each requirement of Raft names a rule and a flaw that exist", () => {
  const allFlaws = Object.keys({ ...bugs, ...productionBugs, ...raftMutants })
  for (const { requirement, rules, flaws } of rows) {
    expect(Math.min(rules.length, flaws.length), requirement).toBeGreaterThan(0)
    for (const rule of rules) expect(Object.keys(adapterRules)).toContain(rule)
    for (const flaw of flaws) expect(allFlaws).toContain(flaw)
  }
})

test("each mutant is listed with its rule", () => {
  for (const [name, { rules }] of Object.entries(raftMutants))
    expect(rows.find(({ flaws }) => flaws.includes(name))?.rules ?? [], name).toContain(rules[0])
})
