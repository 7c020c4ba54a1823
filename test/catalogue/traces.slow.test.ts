import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { propertyMutants } from "../../properties/mutants/index.ts"
import { systems } from "../../properties/systems.ts"
import { buildScenarioPair } from "../../src/commands/bugs/pair.ts"
import { planTraces } from "../../src/commands/bugs/trace-plan.ts"
import { readBugs } from "../../src/formats/spec/bugs.ts"
import { ruleChoices } from "../../src/formats/spec/choices.ts"
import { parseOverride } from "../../src/formats/spec/overrides.ts"
import { judgeTrace } from "../../src/formats/trace/judge.ts"
import { readTrace } from "../../src/formats/trace/read.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { partAt } from "../../src/support/validate.ts"
import { listFiles } from "../helpers/project-files.ts"
import { isFixedWithoutBug, mutantTraces, replayWith } from "../helpers/stored-traces.ts"

const files = listFiles("traces", ".yaml").map((name) => `traces/${name}`)

const bugs = readBugs(join(packageRoot, "spec/bugs"))

const bugTraces = bugs.flatMap((bug) =>
  [`traces/bugs/${bug.id}.yaml`, `traces/real/${bug.id}.yaml`]
    .filter((file) => files.includes(file))
    .map((file) => ({ bug, file })),
)

test.each(bugTraces)("$file violates its property with its bug, and not with the fix", ({ bug, file }) => {
  const keys = Object.keys({ ...bug.choice, ...bug.mended })
  const { config } = buildScenarioPair(bug, systems).after
  expect([replayWith(file), replayWith(file, keys, config)]).toEqual(["violated", "fixed"])
})

const currentKraftTraces = bugTraces.filter(({ bug }) => bug.model === "kraft" && bug.fixed.startsWith("not yet"))

/** An entry may fix other bugs to isolate its own, but its steps must also do harm on a release, which has none of those fixes. */
test.each(currentKraftTraces)("$file needs no unreleased fix", ({ file }) => {
  const path = join(packageRoot, file)
  const { system, config } = readTrace(path, systems)
  const released = ruleChoices(system)
    .filter(({ path, labels = {} }) => labels[String(partAt(config, path))] === "unreleased")
    .map(({ id, values: [current] }) => parseOverride(`${id}=${current}`))
  expect(judgeTrace(readTrace(path, systems, released))).toMatchObject({ kind: "violated", leftOut: [] })
})

test.each(mutantTraces)("$file violates its property with its mutant, and not without", ({ of: mutant, file }) => {
  expect(replayWith(file)).toBe("violated")
  if (mutant.rightSystem !== null) expect(isFixedWithoutBug(mutant, file)).toBe(true)
})

test("there is a trace for every mutant and for every bug, and no other", () => {
  const plan = planTraces(packageRoot, { mutants: propertyMutants, bugs })
  expect(plan, "npm run generate -- traces").toEqual({ mutants: [], bugs: [], orphans: [] })
})

test("the steps of each trace begin on the first screen", () => {
  const start = (file: string) => readFileSync(join(packageRoot, file), "utf8").split("\n", 40)
  expect(files.filter((file) => !start(file).some((line) => line.startsWith("steps:")))).toEqual([])
})

test("a follower's new process counts for an acknowledgement, while the client still reaches the old one", () => {
  expect(replayWith("test/catalogue/replaced-follower.yaml")).toBe("fixed")
})
