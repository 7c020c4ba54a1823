import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { packageRoot } from "../../support/package-root.ts"
import { findScenario } from "./find-scenario.ts"
import { isBundledScenario } from "./written-values.ts"

test("a bundled scenario is not mistaken for the user's file with the same path", () => {
  const [before, project] = [process.cwd(), mkdtempSync(join(tmpdir(), "quorate-project-"))]
  onTestFinished(() => {
    process.chdir(before)
    rmSync(project, { recursive: true })
  })
  const path = "spec/scenarios/kraft.yaml"
  process.chdir(project)
  expect(findScenario("kraft").shownAs).toBe(path)

  mkdirSync("spec/scenarios", { recursive: true })
  writeFileSync(path, "model: kraft\n")
  expect(findScenario("kraft").shownAs).toBe(join(packageRoot, path))
  expect(isBundledScenario(findScenario("kraft").shownAs, packageRoot)).toBe(true)
  expect(isBundledScenario(findScenario(path).shownAs, packageRoot)).toBe(false)
})
