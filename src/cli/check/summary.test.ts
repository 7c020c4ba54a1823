import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import type { CheckResult } from "../../commands/check/outcome.ts"
import { findScenario } from "../../formats/spec/find-scenario.ts"
import { readScenario } from "../../index.ts"
import { decide } from "../../report/decide.ts"
import type { Finding } from "../../report/report.ts"
import type { Io } from "../io.ts"
import { formatNoteLines } from "./summary.ts"

const scenario = readScenario(findScenario("smallest").path, systems)

function notesOn(...findings: readonly Finding[]): string {
  const checked = { ...decide({ faults: "search", findings }), scenario, idleRules: [], contradicted: [] }
  return formatNoteLines(checked as unknown as CheckResult, { width: 1_000 } as Io).join("\n")
}

const finding = (cause: Finding["cause"]): Finding => ({ property: "p", says: "", cause })

test("only a pass states the bounds of the guarantee", () => {
  const beyond = finding({ kind: "beyond-guarantee", loss: "lostDisks", bound: "one disk" })
  expect(notesOn(beyond)).toContain("Some faults were beyond")
  expect(notesOn(beyond, finding({ kind: "within-guarantee" }))).not.toContain("Some faults were beyond")
})

test("a pass says why a bug that a later release fixes does not fail it", () => {
  const internal = { ...finding({ kind: "known-bug", id: "KAFKA-8206", fixedIn: "Kafka 4.0.0" }), isInternal: true }
  expect(notesOn(internal)).toMatch(/A later release fixes KAFKA-8206\. .* only internal properties/)
})
