import type { CommandContext } from "../../../src/cli/context.ts"
import { parse, parseOneOf, parseWholeNumber } from "../../../src/cli/input/arguments.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { generateVectors, vectorSystems } from "../index.ts"

const vectorsHelp = `quorate vectors --system kafka|zookeeper

Generates test vectors for your own server: a sequence of requests, each with all of its valid responses, as one JSON
object per line. Send the requests in order and compare the responses. See docs/guides/judge-your-own.md.

  --system kafka|zookeeper
  --seed N       the same seed gives the same requests; 1 by default
  --steps N      how many requests and restarts; 100 by default

Example
$ quorate vectors --system zookeeper --steps 10`

/** `quorate vectors`: requests with all their right responses, to test another implementation. */
export function vectors(args: readonly string[], { io, help }: CommandContext): number {
  const { values, positionals } = parse("vectors", args, {
    system: { type: "string" },
    seed: { type: "string" },
    steps: { type: "string" },
  })
  if (values.help === true) return help(vectorsHelp)
  if (positionals.length > 0)
    throw new QuorateError("USAGE", `vectors: expected no more arguments, found ${positionals.join(" ")}`)
  const system = parseOneOf("system", values.system, vectorSystems)
  if (system === undefined)
    throw new QuorateError("USAGE", `vectors: expected --system with one of ${vectorSystems.join(", ")}, found none`)
  const steps = parseWholeNumber("steps", values.steps, 1, 100_000) ?? 100
  const seed = parseWholeNumber("seed", values.seed, -(2 ** 31), 2 ** 31 - 1) ?? 1
  const lines = generateVectors(system, { seed, steps })
  if (values.json === true) io.out(JSON.stringify([...lines], null, 2))
  else for (const line of lines) io.out(JSON.stringify(line))
  return 0
}
