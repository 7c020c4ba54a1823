import { readFileSync } from "node:fs"
import { scenarioFile, scenarioNames } from "../src/formats/spec/find-scenario.ts"

/** The bundled scenarios that search many clusters. A new one is included without a change here. */
export const generalScenarios: readonly string[] = scenarioNames().filter((name) =>
  /^vary:/m.test(readFileSync(scenarioFile(name).path, "utf8")),
)
