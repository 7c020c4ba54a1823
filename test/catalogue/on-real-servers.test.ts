import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { groupScripts } from "../../conformance/findings/groups/scripts.ts"
import { comparedModels, storedTraceFile } from "../../conformance/steps/traces.ts"
import { systems } from "../../properties/systems.ts"
import { listCurrentBugs, listCurrentEntries } from "../../scripts/obstacles.ts"
import { ruleChoicesLabelled } from "../../src/formats/spec/choices.ts"
import { toCatalogueBug } from "../../src/formats/spec/release-bugs.ts"
import { readTrace } from "../../src/formats/trace/read.ts"
import { packageRoot } from "../../src/support/package-root.ts"

const bugs = listCurrentBugs()

test("every bug of a current release says what real servers did with it", () => {
  expect(bugs.length).toBeGreaterThan(30)
  expect(
    bugs.filter(({ real }) => real === undefined).map(({ id }) => id),
    "npm run generate -- obstacles",
  ).toEqual([])
})

test("every current bug has a kind of evidence, unless it is out of scope and known only from its issue", () => {
  const without = listCurrentEntries().filter((entry) => toCatalogueBug(entry).evidence === undefined)
  expect(without.filter((entry) => !("outOfScope" in entry && /^[A-Z]+-\d+$/.test(entry.id)))).toEqual([])
})

test("only the bugs whose traces evidence.real.test.ts runs say what the classes did, and all of those do", () => {
  const wrong = bugs.filter(({ model, classes }) => comparedModels.includes(model) !== (classes !== undefined))
  expect(wrong.map(({ id }) => id)).toEqual([])
})

/** The commands of bugs that have a number for their id. */
const scriptNames: Record<string, string> = { "KAFKA-17754": "late-commit", "KAFKA-20734": "offline-partition" }

test("a bug that was reproduced names its own command", () => {
  const findings = readFileSync(join(packageRoot, "conformance/findings/main.ts"), "utf8")
  for (const { id, real } of bugs) {
    const script = scriptNames[id] ?? id
    const commands = [`quorate replay ${id} --real`]
    if (id in groupScripts || findings.includes(`"${script}":`)) commands.push(`npm run finding -- ${script}`)
    if (real?.is === "reproduced") expect(commands).toContain(real.by)
  }
})

test("a bug that is out of scope names a command of the page that it cites", () => {
  for (const entry of listCurrentEntries().filter((one) => "outOfScope" in one))
    for (const run of [entry.real, entry.classes].filter((one) => one?.is === "reproduced")) {
      const page = "document" in entry.source ? readFileSync(join(packageRoot, entry.source.document), "utf8") : ""
      expect(page.replaceAll("run -s ", "run ").replaceAll("quorate -- ", "quorate "), entry.id).toContain(run.by)
    }
})

test("the trace of a current bug has no fix that no release has", () => {
  const unreleased = bugs.flatMap(({ id }) => {
    const { system, config } = readTrace(storedTraceFile(`bugs/${id}`), systems)
    return ruleChoicesLabelled(system, config, ["unreleased"]).map((rule) => `${id}: ${rule.id}`)
  })
  expect(unreleased, "npm run generate -- traces bugs").toEqual([])
})
