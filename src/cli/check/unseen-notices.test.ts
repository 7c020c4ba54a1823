import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { quorate, toyDemonstration } from "../../../test/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

const check = (...options: readonly string[]) => {
  const words = ["check", join(packageRoot, "spec/reports/acks-1.yaml"), "--engine", "exhaustive", ...options]
  return quorate(packageRoot, words, {}, toyDemonstration, systems)
}

test("an exhaustive search tells of records that are lost with acks=1, and breaks no promise by that", () => {
  const { code, out } = check("--property", "acknowledged-records-survive")
  expect(out.replaceAll(/\s+/g, " ")).toMatch(/Happened, .* acknowledged with acks=1 is gone/)
  expect(code).toBe(0)
})

test("but not where nobody can write with acks=1, or nothing is to be judged", () => {
  expect(check("--set", "kafka.acks=[all]").out).not.toContain("acks=1 is gone")
  expect(check("--property", "none").out).not.toContain("acks=1 is gone")
})
