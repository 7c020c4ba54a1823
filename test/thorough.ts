import { createHash } from "node:crypto"

/** Whether this is the slow suite. It runs in full each test file that imports this module. `npm test` runs a part. */
export const isThorough = process.env.QUORATE_TESTS === "thorough"

/** The number of runs of a property test. */
export const runs = (all: number): number => (isThorough ? all : Math.ceil(all / 8))

/** Every third of the cases that a test lists, or all of them. */
export const some = <T>(all: readonly T[]): readonly T[] => (isThorough ? all : all.filter((_, at) => at % 3 === 0))

/** About one in eight of a collection that grows, or all of it. The name decides, so a new entry changes no other test. */
export const sample = <T>(all: readonly T[], nameOf: (one: T) => string = String): readonly T[] =>
  isThorough ? all : all.filter((one) => createHash("sha256").update(nameOf(one)).digest().readUInt8() % 8 === 0)
