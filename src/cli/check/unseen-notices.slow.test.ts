import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { quorate, toyDemonstration } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"

const check = (...options: readonly string[]) => {
  const words = ["check", join(packageRoot, "spec/reports/acks-1.yaml"), "--engine", "exhaustive", ...options]
  return quorate(packageRoot, words, {}, toyDemonstration, systems)
}

test("an exhaustive search tells of records that are lost with acks=1, and violates no property by that", () => {
  const words = ["--property", "acknowledged-records-survive", "--set", "kafka.acks=[all, 1]"]
  const { code, out } = check(...words)
  expect(out.replaceAll(/\s+/g, " ")).toMatch(/occur by design.* seen: a-record-with-acks-1-is-lost/)
  expect(check(...words, "--verbose").out.replaceAll(/\s+/g, " ")).toMatch(
    /Allowed outcomes that occurred .* How: --goal a-record-with-acks-1-is-lost/,
  )
  expect(code).toBe(0)
})

test("but not where nobody can write with acks=1, or nothing is to be checked", () => {
  expect(check("--set", "kafka.acks=[all]").out).not.toContain("a-record-with-acks-1-is-lost")
  expect(check("--property", "none").out).not.toContain("a-record-with-acks-1-is-lost")
})
