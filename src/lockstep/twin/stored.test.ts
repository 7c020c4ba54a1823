import { describe, expect, it } from "vitest"
import { knownDifferences } from "../../../test/known-differences.ts"
import { isThorough } from "../../../test/thorough.ts"
import { packageRoot } from "../../spec/package-root.ts"
import { readTape } from "../tape/read.ts"
import { storedTapes } from "../tape/stored.ts"
import { compareTape, topicsOf } from "./compare.ts"
import { signatureOf } from "./difference.ts"
import { comparisonLines } from "./report.ts"

const tapes = storedTapes(packageRoot).filter(({ system }) => system !== "zookeeper")

/** `npm test` follows only the first topics of each tape. */
const topicsMax = isThorough ? Number.POSITIVE_INFINITY : 4

describe("the stored tapes", () => {
  it.each(tapes)("$name differs from the model only where that is known", ({ name, file }) => {
    const tape = readTape(file)
    const all = topicsOf(tape)
    const topics = all.slice(0, topicsMax)
    const isFollowed = (topic: string | null): boolean =>
      topic === null ? topics.length === all.length : topics.includes(topic)
    const comparison = compareTape(tape, { topics: isFollowed })
    const found = comparison.differences.map((one) => `${one.topic} ${one.round + 1}: ${signatureOf(one)}`)
    const known = knownDifferences
      .filter((one) => one.tape === name && isFollowed(one.topic))
      .map(({ topic, round, is }) => `${topic} ${round}: ${is}`)
    expect(found.sort(), comparisonLines([comparison]).join("\n")).toEqual(known.sort())
    expect(comparison.counts.events).toBeGreaterThan(0)
  })

  it("have the tape of each known difference", () => {
    expect(knownDifferences.filter(({ tape }) => !tapes.some(({ name }) => name === tape))).toEqual([])
  })
})
