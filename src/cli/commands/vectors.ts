import { QuorateError } from "../../errors.ts"
import { testVectors, vectorSystems } from "../../judge/vectors/index.ts"
import { oneOf, parse, wholeNumber } from "../arguments.ts"
import type { Context } from "../context.ts"
import { vectorsHelp } from "../help.ts"

/** `quorate vectors`: requests with all their right answers, to test another implementation. */
export function vectors(args: readonly string[], { io, help }: Context): number {
  const { values, positionals } = parse("vectors", args, {
    system: { type: "string" },
    seed: { type: "string" },
    steps: { type: "string" },
  })
  if (values.help === true) return help(vectorsHelp)
  if (positionals.length > 0)
    throw new QuorateError("USAGE", `vectors: expected no more words, found ${positionals.join(" ")}`)
  const system = oneOf("system", values.system, vectorSystems)
  if (system === undefined)
    throw new QuorateError("USAGE", `vectors: expected --system with one of ${vectorSystems.join(", ")}, found none`)
  const steps = wholeNumber("steps", values.steps, 1, 100_000) ?? 100
  const seed = wholeNumber("seed", values.seed, -(2 ** 31), 2 ** 31 - 1) ?? 1
  const lines = testVectors(system, { seed, steps })
  if (values.json === true) io.out(JSON.stringify([...lines], null, 2))
  else for (const line of lines) io.out(JSON.stringify(line))
  return 0
}
