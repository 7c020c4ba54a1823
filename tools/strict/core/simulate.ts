// Runs the commands of the strict oracle without a server, by answering each request with an example of a right
// response.

import { invariant } from "../../../src/support/errors.ts"
import { checkResponse, type ExchangeSteps, type StrictExchange } from "./exchange.ts"
import { createExample, type ExchangeFields } from "./pattern.ts"

/** Responses that keep every rule of an exchange: one for each way to combine the patterns of its expectations. */
export function listAllowedResponses(exchange: StrictExchange): readonly ExchangeFields[] {
  // Each expectation adds the fields of each of its patterns to the responses so far. A rejection is combined only with patterns
  // that have an error too.
  let answers: readonly ExchangeFields[] = [{}]
  for (const [, ...allowed] of exchange.expect)
    answers = answers.flatMap((answer) =>
      allowed
        .map(createExample)
        .flatMap((fields) => (answer.error === undefined || "error" in fields ? [{ ...answer, ...fields }] : [])),
    )
  const right = answers.filter((answer) => checkResponse(exchange, answer).every(({ isKept }) => isKept))
  return [...new Map(right.map((answer) => [JSON.stringify(answer), answer])).values()]
}

/** A request of a run without a server, its right responses, and the one with which the run went on. */
export interface SimulatedExchange {
  readonly exchange: StrictExchange
  readonly allowed: readonly ExchangeFields[]
  readonly answer: ExchangeFields
}

/** Runs the model against a server that is always right. `choose` picks the index of one of `count` responses. */
export function* simulate<Result>(
  steps: ExchangeSteps<Result>,
  choose: (count: number) => number = () => 0,
): Generator<SimulatedExchange, Result> {
  let next = steps.next()
  while (next.done !== true) {
    const exchange = next.value
    const allowed = listAllowedResponses(exchange)
    const answer = allowed[choose(allowed.length)]
    invariant(answer !== undefined, `the model allows no response to: ${exchange.says}`)
    yield { exchange, allowed, answer }
    next = steps.next(answer)
  }
  return next.value
}

/** The result of some steps, if each request gets its first right response. */
export function simulateToEnd<Result>(steps: ExchangeSteps<Result>): Result {
  const run = simulate(steps)
  for (;;) {
    const next = run.next()
    if (next.done === true) return next.value
  }
}
