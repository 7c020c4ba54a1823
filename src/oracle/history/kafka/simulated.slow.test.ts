import { expect, test } from "vitest"
import { mutantServers } from "../../../../test/helpers/generated/kafka-simulator/mutant-servers.ts"
import { type Fault, surprises } from "../../../../test/helpers/generated/kafka-simulator/names.ts"
import { type Run, simulate } from "../../../../test/helpers/generated/kafka-simulator/simulate.ts"
import { checkResponses } from "../judge-history.ts"
import { historyOf } from "../read/history.ts"

type Lines = Run["history"]

const seedsUpTo = (last: number): readonly number[] => Array.from({ length: last }, (_, at) => at + 1)
const correct = seedsUpTo(80).map((seed) => ({ seed, run: simulate(seed) }))

function brokenIn(history: Lines): readonly (string | undefined)[] {
  const { verdict, violations } = checkResponses(historyOf(history))
  if (violations.length === 0) return verdict === "passed" ? [] : [verdict]
  return violations.map((one) => one.property)
}

/** The same run, as recorders write it that know less. */
const recorders: Readonly<Record<string, (history: Lines) => Lines>> = {
  everything: (history) => history,
  "only the first half": (history) => history.slice(0, 1 + Math.floor(history.length / 2)),
  "only some of the clients": ([header, ...lines]) => [
    { ...header, config: { ...(header?.config as object), otherProducers: true, gaps: true, compaction: false } },
    ...lines.filter(({ process }) => !["plain", "writer-4", "member-1"].includes(`${process}`)),
  ],
  "no isolation": (history) => history.map(({ isolation: _, ...line }) => line),
  "no events of groups": (history) => history.filter(({ type }) => type !== "event"),
  "no offsets of acknowledgements": (history) =>
    history.map((line) => (line.f === "produce" ? { ...line, offset: undefined } : line)),
}

test.each(Object.entries(recorders))("a correct Kafka is allowed, with %s recorded", (_, recorded) => {
  for (const { seed, run } of correct) expect(brokenIn(recorded(run.history)), `seed ${seed}`).toEqual([])
})

test("the correct Kafka does everything that its guarantees allow", () => {
  expect(new Set(correct.flatMap(({ run }) => [...run.world.surprises]))).toEqual(new Set(surprises))
})

test.each(Object.entries(mutantServers))("a server that %s is found out", (fault, [property, isVisible]) => {
  let left = 8
  for (let seed = 1; left > 0; seed++) {
    expect(seed, "the fault hardly ever shows").toBeLessThan(500)
    const run = simulate(seed, fault as Fault)
    if (!isVisible(run)) continue
    expect(brokenIn(run.history), `seed ${seed}`).toContain(property)
    left--
  }
})
