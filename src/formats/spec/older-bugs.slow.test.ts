import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { packageRoot } from "../../support/package-root.ts"
import { createDocument } from "../../support/yaml/document.ts"
import { collectFixes, readKnownBugs } from "./known-bugs.ts"
import { applyOverrides } from "./overrides.ts"
import { buildScenario } from "./scenario.ts"

test.each([
  ["cluster", "2.0"],
  ["kraft", "3.3"],
])("the fixes for %s %s bring no bug of the latest release", (model, profile) => {
  const document = createDocument(
    { model, about: "x", config: { kafka: { profile } }, knownDefects: "release" },
    "s.yaml",
  )
  const { system, config, knownDefects } = buildScenario(document, systems)
  const fixed = applyOverrides(system, config, collectFixes(knownDefects))
  expect(readKnownBugs(document, "all", { system, config: fixed, root: packageRoot })).toEqual([])
})

test("an old rule without a bug entry is listed under the change that ended it, unless it is a setting", () => {
  const written = { model: "cluster", about: "x", config: { kafka: { profile: "0.10.2" } }, knownDefects: "release" }
  const { knownDefects } = buildScenario(createDocument(written, "s.yaml"), systems)
  expect(knownDefects.find(({ id }) => id === "KIP-516")?.correction[0]).toMatchObject({ text: "kafka.topicIds=on" })
  expect(collectFixes(knownDefects).map(({ text }) => text)).not.toContain("kafka.uncleanElection=off")
})

test("a fix also removes the bug that began with it, which is not named for the older release", () => {
  const written = { model: "cluster", about: "x", config: { kafka: { profile: "2.0" } }, knownDefects: "release" }
  const { knownDefects } = buildScenario(createDocument(written, "s.yaml"), systems)
  const fixes = knownDefects.find(({ id }) => id === "KAFKA-6880")?.correction.map(({ path }) => path.join("."))
  expect(fixes).toEqual(expect.arrayContaining(["kafka.truncation", "kafka.emptyEpochs"]))
  expect(knownDefects.map(({ id }) => id)).not.toContain("KAFKA-10706")
})
