import { readFileSync } from "node:fs"
import { listScenarioNames, scenarioFile } from "../../../src/formats/spec/find-scenario.ts"

/** The bundled scenarios that search many clusters. A new one is included without a change here. */
export const generalScenarios: readonly string[] = listScenarioNames().filter((name) =>
  /^vary:/m.test(readFileSync(scenarioFile(name).path, "utf8")),
)
