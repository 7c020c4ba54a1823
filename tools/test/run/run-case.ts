// Executes one run. Each call asks the strict model for its requests and for the responses that it allows. The runner
// sends each request, checks the response, and hands it back to the model.
//
// A read that may lag is retried until its timeout. The run ends early once the server's state is unknown, as after a
// write with a wrong or missing response.

import { setTimeout as sleep } from "node:timers/promises"
import {
  checkResponse,
  type ExchangeSteps,
  type ExpectationCheck,
  mayLagIn,
  type StrictExchange,
} from "../../strict/core/exchange.ts"
import { type CommandCall, collectCommands, type StrictModel } from "../../strict/core/feature.ts"
import type { ExchangeFields } from "../../strict/core/pattern.ts"
import { protocolRules, surplusRules } from "../../strict/core/protocol.ts"
import type { StrictRule } from "../../strict/core/rule.ts"
import { formatAllowed, formatResponse, printable } from "../../strict/core/text.ts"
import type { SavedCase } from "../options.ts"
import type { DivergenceLine } from "../report.ts"
import {
  BlockedError,
  MissingResponseError,
  NotOfferedError,
  retryBackoff,
  type TestedServer,
  type TestResponse,
  type TestRunClient,
  TestStoppedError,
} from "../server.ts"

const answered = protocolRules["requests-are-answered"]

/** A wrong response, and the requests that led to it. */
export interface RawDivergence {
  readonly id: string
  readonly rule: StrictRule
  readonly lines: readonly DivergenceLine[]
  readonly expected: string
  /** The calls up to the one that got the response. */
  readonly calls: readonly CommandCall[]
  /** The model said that the response may lag, so it is wrong only if it stayed so for long enough. */
  readonly mayLag: boolean
  readonly without?: readonly string[] | undefined
  /** For a request without a response: the rule that the response would have been compared with first. */
  readonly unchecked?: StrictRule | undefined
}

export interface TestRunListener {
  /** Milliseconds for which a read that may lag is sent again while it breaks the rule with this name. */
  lagTimeout(rule: string): number
  isOver(findings: readonly RawDivergence[]): boolean
  onRequest?(): void
  /** A response was compared with a rule. `isKept` says whether it satisfied the rule. */
  onCheck?(rule: StrictRule, isKept: boolean): void
  /** `via` is an API with its version. */
  onMessage?(via: string, isAnswered: boolean): void
  /** These rules could not be checked. */
  onBlocked?(blocker: BlockedError, rules: readonly StrictRule[]): void
  /** A call has sent requests. */
  onCall?(call: CommandCall, endedRun: boolean): void
}

export type CallSequence = Omit<SavedCase, "id">

export interface TestTarget {
  readonly model: StrictModel
  readonly server: TestedServer
}

/** Runs some calls against a server, on topics or nodes of their own, and returns the first finding of each id. */
export async function runCase(
  { model, server }: TestTarget,
  { calls, without = [] }: CallSequence,
  listener: TestRunListener,
): Promise<RawDivergence[]> {
  const client = server.newClient(() => listener.isOver([]), without)
  try {
    const findings = await new CaseRunner(client, listener).all(model, server.offer, calls)
    return without.length === 0 ? findings : findings.map((finding) => ({ ...finding, without }))
  } finally {
    await client.close()
  }
}

/** Sends the requests of some calls through one client, and checks each response. */
export class CaseRunner {
  readonly #client: TestRunClient
  readonly #listener: TestRunListener
  readonly #findings: RawDivergence[] = []
  readonly #calls: CommandCall[] = []
  #lines: DivergenceLine[] = []
  /** The state of the server is unknown. */
  #isStateUnknown = false

  constructor(client: TestRunClient, listener: TestRunListener) {
    this.#client = client
    this.#listener = listener
  }

  async all(model: StrictModel, offer: unknown, calls: Iterable<CommandCall>): Promise<RawDivergence[]> {
    const commands = collectCommands(model.features)
    // The requests that set up a run have age 0, and so use the newest versions.
    const state = await this.#follow(model.begin(offer), 0)
    // Every run begins the same way, so a report leaves that out.
    this.#lines = []
    for (const call of state === undefined ? [] : calls) {
      if (this.#isOver()) break
      const before = this.#lines.length
      this.#calls.push(call)
      const steps = commands.get(call.command)?.perform(state, call)
      if (steps !== undefined) await this.#follow(steps, call.age)
      if (this.#lines.length > before || this.#isStateUnknown) this.#listener.onCall?.(call, this.#isStateUnknown)
    }
    return this.#findings
  }

  #isOver(): boolean {
    return this.#isStateUnknown || this.#listener.isOver(this.#findings)
  }

  /** Undefined if the steps did not come to their end. */
  async #follow<Result>(steps: ExchangeSteps<Result>, age: number): Promise<Result | undefined> {
    let next = steps.next()
    while (next.done !== true) {
      const answer = await this.#exchange(next.value, age)
      if (answer === undefined || this.#isOver()) return undefined
      next = steps.next(answer)
    }
    return next.value
  }

  /** Sends one request and checks its response. Undefined if there is no response to hand back, which ends the call. */
  async #exchange(exchange: StrictExchange, age: number): Promise<ExchangeFields | undefined> {
    try {
      const { answer, via, checks, surplus = [] } = await this.#settled(exchange, age)
      if (this.#isExempt(exchange, answer, checks)) return undefined
      const lineAbout = (check?: ExpectationCheck): DivergenceLine => ({
        request: printable(exchange.says),
        answer: formatResponse(exchange, answer, check?.expectation),
        via,
      })
      this.#listener.onCheck?.(answered, true)
      for (const [message, bytes] of surplus) this.#checkEnd(lineAbout(), message, bytes)
      for (const check of checks) {
        const [rule] = check.expectation
        this.#listener.onCheck?.(rule, check.isKept)
        if (!check.isKept)
          this.#find(lineAbout(check), {
            rule,
            expected: formatAllowed(check.expectation),
            mayLag: mayLagIn(exchange, rule),
          })
      }
      this.#lines.push(lineAbout())
      // If a write fails its first check, the model no longer knows whether it took effect.
      this.#isStateUnknown = exchange.writes === true && checks[0]?.isKept === false
      return answer
    } catch (error) {
      if (error instanceof MissingResponseError) this.#unanswered(exchange, error)
      else if (error instanceof BlockedError)
        this.#blocked(
          error,
          exchange.expect.map(([rule]) => rule),
        )
      else if (!(error instanceof NotOfferedError || error instanceof TestStoppedError)) throw error
      return undefined
    }
  }

  /** Sends a request, and again while its response may still become right. */
  async #settled(
    exchange: StrictExchange,
    age: number,
  ): Promise<TestResponse & { readonly checks: readonly ExpectationCheck[] }> {
    const start = performance.now()
    for (let pause = retryBackoff.first; ; pause = Math.min(2 * pause, retryBackoff.max)) {
      this.#listener.onRequest?.()
      const waited = performance.now() - start
      const sent = await this.#client.send(exchange.f, exchange.request, age)
      const checks = checkResponse(exchange, sent.answer)
      const mayHeal = ({ isKept, expectation: [rule] }: ExpectationCheck): boolean =>
        !isKept && mayLagIn(exchange, rule) && waited < this.#listener.lagTimeout(rule.name)
      if (!checks.some(mayHeal)) return { ...sent, checks }
      // A response that had no time to become right is not judged.
      if (this.#isOver()) throw new TestStoppedError()
      await sleep(pause)
    }
  }

  #isExempt(exchange: StrictExchange, answer: ExchangeFields, checks: readonly ExpectationCheck[]): boolean {
    const [rule] = checks.find(({ isKept }) => !isKept)?.expectation ?? []
    const exemption =
      rule && this.#client.findExemption?.({ rule: rule.name, answer, mayLag: mayLagIn(exchange, rule) })
    if (rule === undefined || exemption === undefined) return false
    this.#blocked(exemption, [rule])
    return true
  }

  #blocked(blocker: BlockedError, rules: readonly StrictRule[]): void {
    this.#listener.onBlocked?.(blocker, rules)
    this.#isStateUnknown = !blocker.isHarmless
  }

  /** Checks that a response has no surplus `bytes` after its last field. */
  #checkEnd({ request }: DivergenceLine, via: string, bytes: number): void {
    const rule = surplusRules["answers-end-with-their-last-field"]
    this.#listener.onMessage?.(via, true)
    this.#listener.onCheck?.(rule, bytes === 0)
    if (bytes > 0)
      this.#find({ request, via, answer: `bytes after the last field: ${bytes}` }, { rule, expected: "none" })
  }

  #unanswered({ f, says, expect: [first] }: StrictExchange, { message, via }: MissingResponseError): void {
    const line = { request: printable(says), answer: printable(message) }
    const expected = first === undefined ? "a response" : formatAllowed(first)
    this.#listener.onCheck?.(answered, false)
    if (via !== undefined) this.#listener.onMessage?.(via, false)
    this.#find(line, {
      id: `${answered.name}/${via?.split(" ")[0] ?? f}`,
      rule: answered,
      expected,
      unchecked: first?.[0],
    })
    this.#lines.push(line)
    this.#isStateUnknown = true
  }

  #find(last: DivergenceLine, what: Pick<RawDivergence, "rule" | "expected"> & Partial<RawDivergence>): void {
    const found = { id: what.rule.name, mayLag: false, ...what, lines: [...this.#lines, last], calls: [...this.#calls] }
    if (!this.#findings.some(({ id }) => id === found.id)) this.#findings.push(found)
  }
}
