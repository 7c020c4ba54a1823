import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { quorate, toyDemonstration } from "../../../test/helpers/toy-io.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"
import { packageRoot } from "../../support/package-root.ts"

const scenario = "spec/reports/acks-1.yaml"
const check = (...options: readonly string[]) => {
  const words = ["check", join(packageRoot, scenario), "--engine", "exhaustive", ...options]
  return quorate(packageRoot, words, {}, toyDemonstration, systems)
}

test.each([
  [[], "transcripts/acks-1.txt"],
  [["--verbose"], "transcripts/acks-1-verbose.txt"],
] as const)(
  "an exhaustive search tells of records that are lost with acks=1, and violates no property by that: %j",
  async (more, transcript) => {
    const words = [
      "--engine",
      "exhaustive",
      "--property",
      "acknowledged-records-survive",
      "--set",
      "kafka.acks=[all, 1]",
    ]
    const { code, out } = await expectTranscript(transcript, ["check", scenario, ...words, ...more])
    expect([code, out]).toEqual([0, expect.stringContaining("a-record-with-acks-1-is-lost")])
  },
)

test("but not where nobody can write with acks=1, or nothing is to be checked", () => {
  expect(check("--set", "kafka.acks=[all]").out).not.toContain("a-record-with-acks-1-is-lost")
  expect(check("--property", "none").out).not.toContain("a-record-with-acks-1-is-lost")
})
