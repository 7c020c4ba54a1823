import { config as zodConfig } from "zod"
import { systems } from "../../properties/systems.ts"
import { type Explorer, newExplorer } from "../formats/picture/explorer.ts"
import { propertiesByName } from "../formats/spec/system.ts"
import type { TracePage } from "./page-data.ts"

// The page's policy forbids code made of texts, and zod would try it.
zodConfig({ jitless: true })

/** Runs the model of a trace, with the configuration that the trace was found in. Undefined for models of users. */
export function createExplorer({
  system: name,
  config,
  property,
  where,
  needsModule,
}: TracePage["model"]): Explorer | undefined {
  const system = systems.find((one) => one.name === name)
  if (system === undefined || needsModule) return undefined
  const guaranteed = system.properties(config).map((one) => one.name)
  const checked = propertiesByName(system, config).filter(
    (one) => guaranteed.includes(one.name) || one.name === property,
  )
  return newExplorer(system.model(config), checked, where)
}
