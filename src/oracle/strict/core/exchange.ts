import { type Fields, matches, type Pattern } from "./pattern.ts"
import type { Rule } from "./rule.ts"

/** A rule, and all responses that keep it. */
export type Expectation<Given = Fields> = readonly [rule: Rule, ...allowed: readonly Pattern<Given>[]]

/** What the model knows of a request before it is sent. */
export interface Outlook<Given = Fields> {
  /** The request in words, for the report: "produce r1, r2 to partition 0 with acks=all". */
  readonly says: string
  /** Begin with the widest. A broken one hides the later ones about the same fields, so that one cause gives one finding. */
  readonly expect: readonly Expectation<Given>[]
  /**
   * The request changes the server. If it breaks its first expectation, nobody knows the state of the server, and the run ends.
   * After any other wrong response the run goes on.
   */
  readonly writes?: boolean
  /**
   * A healthy server may be behind for a moment, so the request is sent again until its response is right. With a rule, it is sent
   * again only while it breaks that one.
   */
  readonly mayLag?: boolean | Rule
}

export interface Exchange extends Outlook {
  readonly f: string
  readonly request: Fields
}

/** A success with its fields, or a rejection with the name of its error. */
export type Answer<Given> = (Given & { readonly error?: undefined }) | (Partial<Given> & { readonly error: string })

/** A piece of a run. It yields requests, and receives their responses. It never waits, so it also runs without a server. */
export type Steps<Result = void> = Generator<Exchange, Result, Fields>

/** The requests of a system by their names. */
export type Signatures<Named> = { readonly [f in keyof Named]: { readonly request: object; readonly answer: object } }

/** Sends a request: `const answer = yield* ask("fetch", request, outlook)`. */
export type Ask<Operations extends Signatures<Operations>> = <F extends keyof Operations & string>(
  f: F,
  request: Operations[F]["request"],
  outlook: Outlook<Operations[F]["answer"]>,
) => Steps<Answer<Operations[F]["answer"]>>

export function askOf<Operations extends Signatures<Operations>>(): Ask<Operations> {
  return function* (f, request, outlook) {
    return (yield { f, request, ...outlook } as Exchange) as never
  }
}

export const mayLagIn = ({ mayLag }: Outlook, rule: Rule): boolean => mayLag === true || mayLag === rule

/** An expectation that a response was compared with. */
export interface Check {
  readonly expectation: Expectation
  readonly isKept: boolean
}

export const fieldsOf = ([, ...allowed]: Expectation): readonly string[] => [...new Set(allowed.flatMap(Object.keys))]

/** Compares a response with each expectation, except those that are hidden or that concern a field which this API version lacks. */
export function checksOf({ expect }: Outlook, answer: Fields): readonly Check[] {
  const checks: Check[] = []
  const wrongFields = new Set<string>()
  for (const expectation of expect) {
    const [, ...allowed] = expectation
    const fields = fieldsOf(expectation).filter((field) => field !== "error")
    const isLacking = answer.error === undefined && fields.length > 0 && fields.every((field) => !(field in answer))
    if (isLacking || fields.some((field) => wrongFields.has(field))) continue
    const isKept = allowed.some((pattern) => matches(pattern, answer))
    checks.push({ expectation, isKept })
    if (isKept) continue
    const mustFail = allowed.every(({ error }) => error !== undefined)
    if (answer.error !== undefined || mustFail) break
    for (const field of fields) wrongFields.add(field)
  }
  return checks
}
