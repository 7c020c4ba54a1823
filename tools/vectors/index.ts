import { formatName } from "../../src/formats/stored/formats.ts"
import { QuorateError } from "../../src/support/errors.ts"
import { formatSuggestion } from "../../src/support/nearest.ts"
import { generateKafkaVectors } from "./kafka.ts"
import type { TestVector, VectorOptions } from "./vector.ts"
import { generateZooKeeperVectors } from "./zookeeper.ts"

const generators: Readonly<Record<string, (options: VectorOptions) => Iterable<TestVector>>> = {
  kafka: generateKafkaVectors,
  zookeeper: generateZooKeeperVectors,
}

/** The systems that have test vectors. */
export const vectorSystems = Object.keys(generators)

/**
 * Test vectors: a header, and then requests in their order, each with all responses that a correct system can give. The same
 * seed gives the same vectors.
 */
export function* generateVectors(system: string, options: VectorOptions): Iterable<object> {
  const make = Object.hasOwn(generators, system) ? generators[system] : undefined
  if (make === undefined)
    throw new QuorateError("USAGE", `expected a system, found ${system}${formatSuggestion(system, vectorSystems)}`)
  yield { format: formatName("vectors"), system, seed: options.seed }
  yield* make(options)
}
