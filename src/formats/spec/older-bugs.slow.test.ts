import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { packageRoot } from "../../support/package-root.ts"
import { createDocument } from "../../support/yaml/document.ts"
import { collectFixes, listBugsOf } from "./known-bugs.ts"
import { applyOverrides } from "./overrides.ts"
import { buildScenario } from "./scenario.ts"

test.each([
  ["cluster", "2.0"],
  ["kraft", "3.3"],
])("the fixes for %s %s bring no bug of the latest release", (model, profile) => {
  const document = createDocument({ model, about: "x", config: { kafka: { profile } }, knownBugs: "release" }, "s.yaml")
  const { system, config, knownBugs } = buildScenario(document, systems)
  const fixed = applyOverrides(system, config, collectFixes(knownBugs))
  expect(listBugsOf("all", { system, config: fixed, root: packageRoot })).toEqual([])
})

test("an old rule without a bug entry is listed under the change that ended it, unless it is a setting", () => {
  const written = { model: "cluster", about: "x", config: { kafka: { profile: "0.10.2" } }, knownBugs: "release" }
  const { knownBugs } = buildScenario(createDocument(written, "s.yaml"), systems)
  expect(knownBugs.find(({ id }) => id === "KIP-516")?.correction[0]).toMatchObject({ text: "kafka.topicIds=on" })
  expect(collectFixes(knownBugs).map(({ text }) => text)).not.toContain("kafka.uncleanElection=off")
})

test("a fix also removes the bug that began with it, which is not named for the older release", () => {
  const written = { model: "cluster", about: "x", config: { kafka: { profile: "2.0" } }, knownBugs: "release" }
  const { knownBugs } = buildScenario(createDocument(written, "s.yaml"), systems)
  const fixes = knownBugs.find(({ id }) => id === "KAFKA-6880")?.correction.map(({ path }) => path.join("."))
  expect(fixes).toEqual(expect.arrayContaining(["kafka.truncation", "kafka.emptyEpochs"]))
  expect(knownBugs.map(({ id }) => id)).not.toContain("KAFKA-10706")
})
