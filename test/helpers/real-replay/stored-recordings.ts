import { expect, test } from "vitest"
import { listStoredRecordings } from "../../../src/formats/spec/stored-recordings.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { compareRecording } from "../../../tools/real/compare/compare.ts"
import { signatureOf } from "../../../tools/real/compare/difference.ts"
import { formatComparisonLines } from "../../../tools/real/compare/report.ts"
import { readRecording } from "../../../tools/real/recording/read.ts"
import type { Portion } from "../sample.ts"
import { knownDifferences } from "./known-differences.ts"

/** Compares the model with the recordings of real Kafka. The sample has the short ones, which are not compressed. */
export function testRecordings(portion: Portion): void {
  const recordings = listStoredRecordings(packageRoot).filter(
    ({ system, name }) => system !== "zookeeper" && name.endsWith(".gz") === (portion === "rest"),
  )

  test.each(recordings)("$name differs from the model only where that is known", ({ name, file }) => {
    const comparison = compareRecording(readRecording(file), {})
    const found = comparison.differences.map((one) => `${one.topic} ${one.round + 1}: ${signatureOf(one)}`)
    const known = knownDifferences
      .filter(({ tape }) => tape === name)
      .map(({ topic, round, is }) => `${topic} ${round}: ${is}`)
    expect(found.sort(), formatComparisonLines([comparison]).join("\n")).toEqual(known.sort())
    expect(comparison.counts.events).toBeGreaterThan(0)
  })
}
