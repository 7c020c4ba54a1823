import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { findMatrixReason, hasBug, parseAffected } from "../../formats/spec/affected.ts"
import { readBugs } from "../../formats/spec/bugs.ts"
import { readProfiles } from "../../formats/spec/profiles.ts"
import { readRules } from "../../formats/spec/rules.ts"
import { packageRoot } from "../../support/package-root.ts"
import { isAsExpected } from "./examine.ts"
import { selectComparableBugs } from "./matrix.ts"
import { buildScenarioPair } from "./pair.ts"
import { readRecordedFigures } from "./recorded.ts"

const bugs = readBugs(join(packageRoot, "spec/bugs"))
const rules = readRules(join(packageRoot, "spec/rules"))
const profiles = readProfiles(packageRoot, systems)
const recorded = readRecordedFigures(packageRoot, bugs)

describe.each(bugs)("$id", (bug) => {
  test("changes a rule, and nothing else", () => {
    const { before, after } = buildScenarioPair(bug, systems)
    expect(before.config).not.toEqual(after.config)
    expect(before.property.name).toBe(bug.property)
  })

  test("is about rules of the catalogue", () => {
    const ids = rules.map(({ id }) => id)
    expect(bug.rules.filter((id) => !ids.includes(id))).toEqual([])
  })

  test("tells by number which releases have it, where its system has versions", () => {
    if (selectComparableBugs([bug], profiles).compared.length > 0) expect(parseAffected(bug)).toBeDefined()
  })

  test("is brought back by what some version did that has it, where there is one; an unreported bug is in no profile", () => {
    const releases = parseAffected(bug)
    if (
      bug.number !== undefined ||
      selectComparableBugs([bug], profiles).compared.length === 0 ||
      releases === undefined
    )
      return
    const affected = profiles.filter(({ system, version }) => system === bug.model && hasBug(releases, version))
    const did = affected.filter(({ choices }) => Object.entries(bug.choice).every(([id, is]) => choices[id]?.is === is))
    expect(did.length > 0 || affected.every((one) => findMatrixReason(bug, one))).toBe(true)
  })

  test("explains what comes out otherwise in versions that there are", () => {
    const named = (bug.matrix ?? []).flatMap((one) => one.profiles)
    expect(named.filter((name) => !profiles.some((profile) => profile.name === name))).toEqual([])
    expect(new Set(named).size).toBe(named.length)
  })

  test("was found when the corpus last ran, and was gone with the current rule", () => {
    const figures = recorded.find(({ id }) => id === bug.id)
    expect(figures !== undefined && isAsExpected(bug, figures)).toBe(true)
  })
})
