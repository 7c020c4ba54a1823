import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { fileIn, quorate, toyDemonstration, toyRoot } from "../../../test/helpers/toy-io.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"
import { packageRoot } from "../../support/package-root.ts"

const scenario = "spec/reports/acks-1.yaml"
const accepting = fileIn(
  toyRoot(),
  "acks-1.yaml",
  `${readFileSync(join(packageRoot, scenario), "utf8")}allowedLosses: { weakAcks: [affected] }\n`,
)
const check = (...options: readonly string[]) => {
  const words = ["check", join(packageRoot, scenario), "--engine", "exhaustive", ...options]
  return quorate(packageRoot, words, {}, toyDemonstration, systems)
}

test.each([
  [[], "transcripts/acks-1.txt"],
  [["--verbose"], "transcripts/acks-1-verbose.txt"],
] as const)(
  "an exhaustive search that accepts acks=1 still tells of the records that it loses: %j",
  async (more, transcript) => {
    const words = [
      "--engine",
      "exhaustive",
      "--property",
      "acknowledged-records-survive",
      "--set",
      "kafka.acks=[all, 1]",
    ]
    const { code, out } = await expectTranscript(transcript, ["check", accepting, ...words, ...more])
    expect([code, out]).toEqual([0, expect.stringContaining("a-record-with-acks-1-is-lost")])
  },
)

test("but not where nobody can write with acks=1, or nothing is to be checked", () => {
  expect(check("--set", "kafka.acks=[all]").out).not.toContain("a-record-with-acks-1-is-lost")
  expect(check("--property", "none").out).not.toContain("a-record-with-acks-1-is-lost")
})
