import { expect, test } from "vitest"
import { historyOf } from "../../src/index.ts"
import { checkResponses } from "../../src/oracle/history/judge-history.ts"
import { generateVectors, vectorSystems } from "./index.ts"
import type { RequestVector, TestVector, VectorResponse } from "./vector.ts"

type Event = Readonly<Record<string, unknown>>

/** A history of a system that gives one of the allowed answers to each request; `choose` picks it. */
function historyFrom(
  system: string,
  seed: number,
  choose: (vector: RequestVector, at: number) => VectorResponse,
): readonly Event[] {
  const [, ...vectors] = [...generateVectors(system, { seed, steps: 60 })] as unknown as readonly TestVector[]
  const config = system === "zookeeper" ? { nodes: [] } : {}
  const events = vectors.flatMap((vector, at): readonly Event[] => {
    if ("fault" in vector) return [{ type: "note", ...vector }]
    const { allowed: _, producer, ...request } = vector
    const numbered = producer === undefined ? {} : { producer: { id: producer, epoch: 0 } }
    return [
      { ...request, ...numbered, type: "invoke" },
      { process: vector.process, ...choose(vector, at) },
    ]
  })
  return [{ format: "quorate-history/1", system, config }, ...events]
}

const seeds = [1, 2, 3, 4, 5]
const verdict = (events: readonly Event[]) => checkResponses(historyOf(events)).verdict
const first = ({ allowed }: RequestVector): VectorResponse => allowed[0] as VectorResponse
const last = ({ allowed }: RequestVector): VectorResponse => allowed.at(-1) as VectorResponse

test.each(vectorSystems)("%s: the judge of histories allows the answers that the vectors allow", (system) => {
  for (const seed of seeds) {
    expect(verdict(historyFrom(system, seed, last))).toBe("passed")
    // An old answer after a newer one is right only if the session has not seen the newer state.
    if (system === "kafka") expect(verdict(historyFrom(system, seed, first))).toBe("passed")
  }
})

/** Another answer than all that are allowed. */
function wrong({ allowed }: RequestVector): VectorResponse {
  const [answer] = allowed as readonly [VectorResponse]
  if (typeof answer.offset === "number") return { ...answer, offset: answer.offset + 1 }
  if (typeof answer.version === "number") return { ...answer, version: answer.version + 7 }
  return answer
}

test.each(vectorSystems)("%s: the judge refuses other answers", (system) => {
  for (const seed of seeds) {
    const vectors = [...generateVectors(system, { seed, steps: 60 })].slice(1) as unknown as readonly TestVector[]
    const at = vectors.findLastIndex((vector) => "allowed" in vector && wrong(vector) !== vector.allowed[0])
    expect(verdict(historyFrom(system, seed, (vector, index) => (index === at ? wrong(vector) : last(vector))))).toBe(
      "violated",
    )
  }
})

test.each(vectorSystems)("%s: most requests have one right answer, and a seed gives the same vectors", (system) => {
  const vectors = [...generateVectors(system, { seed: 1, steps: 400 })]
  expect([...generateVectors(system, { seed: 1, steps: 400 })]).toEqual(vectors)
  expect([...generateVectors(system, { seed: 2, steps: 400 })].slice(1)).not.toEqual(vectors.slice(1))
  const requests = vectors.filter((vector) => "allowed" in vector) as unknown as readonly RequestVector[]
  expect(requests.filter(({ allowed }) => allowed.length === 1).length / requests.length).toBeGreaterThan(0.9)
})
