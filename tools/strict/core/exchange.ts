// An exchange is one request of the strict oracle, with the rules that its response must satisfy. Commands yield
// exchanges, the caller sends them to a server, and `checkResponse` compares what comes back.

import { type ExchangeFields, matches, type ResponsePattern } from "./pattern.ts"
import type { StrictRule } from "./rule.ts"

/** A rule, and all responses that keep it. */
export type RuleExpectation<Given = ExchangeFields> = readonly [
  rule: StrictRule,
  ...allowed: readonly ResponsePattern<Given>[],
]

/** What the model knows of a request before it is sent. */
export interface ExchangeSpec<Given = ExchangeFields> {
  /** The request in words, for the report: "produce r1, r2 to partition 0 with acks=all". */
  readonly says: string
  /** Begin with the widest. A broken one hides the later ones about the same fields, so that one cause gives one finding. */
  readonly expect: readonly RuleExpectation<Given>[]
  /**
   * The request changes the server. If it breaks its first expectation, nobody knows the state of the server, and the run ends.
   * After any other wrong response the run goes on.
   */
  readonly writes?: boolean
  /**
   * A healthy server may be behind for a moment, so the request is sent again until its response is right. With a rule, it is sent
   * again only while it breaks that one.
   */
  readonly mayLag?: boolean | StrictRule
}

export interface StrictExchange extends ExchangeSpec {
  /** The name of the request, such as `fetch`. */
  readonly f: string
  readonly request: ExchangeFields
}

/** A success with its fields, or a rejection with the name of its error. */
export type StrictResponse<Given> =
  (Given & { readonly error?: undefined }) | (Partial<Given> & { readonly error: string })

/** A piece of a run. It yields requests, and receives their responses. It never waits, so it also runs without a server. */
export type ExchangeSteps<Result = void> = Generator<StrictExchange, Result, ExchangeFields>

/** The requests of a system by their names. */
export type RequestSignatures<Named> = {
  readonly [f in keyof Named]: { readonly request: object; readonly answer: object }
}

/** Sends a request: `const answer = yield* ask("fetch", request, outlook)`. */
export type RequestSender<Operations extends RequestSignatures<Operations>> = <F extends keyof Operations & string>(
  f: F,
  request: Operations[F]["request"],
  spec: ExchangeSpec<Operations[F]["answer"]>,
) => ExchangeSteps<StrictResponse<Operations[F]["answer"]>>

export function createAsk<Operations extends RequestSignatures<Operations>>(): RequestSender<Operations> {
  return function* (f, request, spec) {
    return (yield { f, request, ...spec } as StrictExchange) as never
  }
}

export const mayLagIn = ({ mayLag }: ExchangeSpec, rule: StrictRule): boolean => mayLag === true || mayLag === rule

/** An expectation that a response was compared with. */
export interface ExpectationCheck {
  readonly expectation: RuleExpectation
  readonly isKept: boolean
}

export const fieldsOf = ([, ...allowed]: RuleExpectation): readonly string[] => [
  ...new Set(allowed.flatMap(Object.keys)),
]

/** Compares a response with each expectation, except those that are hidden or that concern a field which this API version lacks. */
export function checkResponse({ expect }: ExchangeSpec, response: ExchangeFields): readonly ExpectationCheck[] {
  const checks: ExpectationCheck[] = []
  const wrongFields = new Set<string>()
  for (const expectation of expect) {
    const [, ...allowed] = expectation
    const fields = fieldsOf(expectation).filter((field) => field !== "error")
    const isLacking = response.error === undefined && fields.length > 0 && fields.every((field) => !(field in response))
    if (isLacking || fields.some((field) => wrongFields.has(field))) continue
    const isKept = allowed.some((pattern) => matches(pattern, response))
    checks.push({ expectation, isKept })
    if (isKept) continue
    const mustFail = allowed.every(({ error }) => error !== undefined)
    // If the request failed or succeeded when it should not have, the later expectations would only repeat that.
    if (response.error !== undefined || mustFail) break
    for (const field of fields) wrongFields.add(field)
  }
  return checks
}
