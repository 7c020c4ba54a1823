import { createHash } from "node:crypto"

/** Of a collection that takes long to test, the gate has a fixed sample, and the release tests have the rest. */
export type Portion = "sample" | "rest"

/** Selects a portion. The hash of its name puts about one entry in `oneIn` into the sample, so a new entry moves no other. */
export function selectPortion<T>(
  portion: Portion,
  all: readonly T[],
  nameOf: (one: T) => string,
  oneIn = 16,
): readonly T[] {
  const isInSample = (one: T): boolean => createHash("sha256").update(nameOf(one)).digest().readUInt8() % oneIn === 0
  return all.filter((one) => isInSample(one) === (portion === "sample"))
}
