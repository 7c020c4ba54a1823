import { expect, test } from "vitest"
import type { z } from "zod"
import { fileIn, toyRoot } from "../../test/toy-io.ts"
import { toySystems } from "../../test/toy-systems.ts"
import { historyLine } from "../judge/judge-history.ts"
import { choice } from "../model/choice.ts"
import { parseText } from "../spec/document.ts"
import { jsonSchemas } from "../spec/json-schemas.ts"
import { parseOverride } from "../spec/overrides.ts"
import { scenarioOf } from "../spec/scenario.ts"
import type { System } from "../spec/system.ts"
import { traceFrom } from "./read.ts"
import { traceSchema } from "./trace.ts"

const lamp = toySystems.find(({ name }) => name === "lamp") as System
/** A later version of the lamp has a new choice. The model was always bright before; real lamps were dark until 2.0. */
const dimmer = choice(["dimmed", "bright", "dark"], "How brightly it shines", { before: "bright" })
const systems = [{ ...lamp, config: (lamp.config as z.ZodObject).extend({ dimmer }) }]

const root = toyRoot()
fileIn(root, "spec/profiles/lamp-1.0.yaml", "name: lamp-1.0\nsystem: lamp\nversion: 1.0.0\nabout: An old lamp.\n")
fileIn(
  root,
  "spec/rules/lamp.yaml",
  `- id: lamp.dimmer
  says: It can be dimmed.
  source: { document: The manual }
  choice: dimmer
  history: [{ is: dark, until: 2.0.0, see: LAMP-3 }]
  status: modelled
`,
)

const inTrace = (config: string, ...sets: readonly string[]) => {
  const text = `model: lamp\nproperty: it-shines-again\nconfig: ${config}\nsteps: []\n`
  return traceFrom(parseText(text, "t.yaml"), systems, sets.map(parseOverride), root).config
}
const inScenario = (config: string) =>
  scenarioOf(parseText(`model: lamp\nabout: x\nconfig: ${config}\n`, "s.yaml"), systems, [], root).config

test("a trace that does not mention a choice replays with the behaviour from before the choice", () => {
  expect(inTrace("{}")).toMatchObject({ dimmer: "bright" })
  expect(inTrace("{ dimmer: dimmed }")).toMatchObject({ dimmer: "dimmed" })
  expect(inTrace("{}", "dimmer=dimmed")).toMatchObject({ dimmer: "dimmed" })
})

test("a scenario has the current behaviour, or that of its profile", () => {
  expect(inScenario("{}")).toMatchObject({ dimmer: "dimmed" })
  expect(inScenario("{ profile: lamp-1.0 }")).toMatchObject({ dimmer: "dark" })
})

test("the profile of a trace decides a later choice only where it is set now", () => {
  expect(inTrace("{ profile: lamp-1.0 }")).toMatchObject({ dimmer: "bright" })
  expect(inTrace("{}", "profile=lamp-1.0")).toMatchObject({ dimmer: "dark" })
  expect(inTrace("{ dimmer: dimmed }", "profile=lamp-1.0")).toMatchObject({ dimmer: "dark" })
})

test("editors do not see what a choice was before", () => {
  expect(JSON.stringify(jsonSchemas(systems, traceSchema, historyLine()))).not.toContain('"before"')
})
