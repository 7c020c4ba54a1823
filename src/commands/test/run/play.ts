import { setTimeout as sleep } from "node:timers/promises"
import { type Check, checksOf, type Exchange, mayLagIn, type Steps } from "../../../oracle/strict/core/exchange.ts"
import { type Call, commandsOf, type StrictModel } from "../../../oracle/strict/core/feature.ts"
import type { Fields } from "../../../oracle/strict/core/pattern.ts"
import { protocolRules, surplusRules } from "../../../oracle/strict/core/protocol.ts"
import type { Rule } from "../../../oracle/strict/core/rule.ts"
import { allowedText, answerText, printable } from "../../../oracle/strict/core/text.ts"
import type { SavedCase } from "../options.ts"
import type { Line } from "../report.ts"
import {
  type Client,
  Hindered,
  NoAnswer,
  NotOffered,
  type Reply,
  retryBackoff,
  type Server,
  Stopped,
} from "../server.ts"

const answered = protocolRules["requests-are-answered"]

/** A wrong response, and the requests that led to it. */
export interface Finding {
  readonly id: string
  readonly rule: Rule
  readonly lines: readonly Line[]
  readonly expected: string
  /** The calls up to the one that got the response. */
  readonly calls: readonly Call[]
  /** The model said that the response may lag, so it is wrong only if it stayed so for long enough. */
  readonly mayLag: boolean
  readonly without?: readonly string[] | undefined
  /** For a request without a response: the rule that the response would have been compared with first. */
  readonly unchecked?: Rule | undefined
}

export interface Watcher {
  /** Milliseconds for which a read that may lag is sent again while it breaks the rule with this name. */
  patience(rule: string): number
  isOver(findings: readonly Finding[]): boolean
  onRequest?(): void
  onCheck?(rule: Rule, isKept: boolean): void
  /** `via` is an API with its version. */
  onMessage?(via: string, isAnswered: boolean): void
  /** These rules could not be checked. */
  onHindrance?(hindrance: Hindered, rules: readonly Rule[]): void
  /** A call has sent requests. */
  onCall?(call: Call, endedRun: boolean): void
}

export type Case = Omit<SavedCase, "id">

export interface Target {
  readonly model: StrictModel
  readonly server: Server
}

/** Runs some calls against a server, on topics or nodes of their own, and returns the first finding of each id. */
export async function play(
  { model, server }: Target,
  { calls, without = [] }: Case,
  watcher: Watcher,
): Promise<Finding[]> {
  const client = server.newClient(() => watcher.isOver([]), without)
  try {
    const findings = await new Run(client, watcher).all(model, server.offer, calls)
    return without.length === 0 ? findings : findings.map((finding) => ({ ...finding, without }))
  } finally {
    await client.close()
  }
}

/** Sends the requests of some calls through one client, and checks each response. */
export class Run {
  readonly #client: Client
  readonly #watcher: Watcher
  readonly #findings: Finding[] = []
  readonly #calls: Call[] = []
  #lines: Line[] = []
  /** The state of the server is unknown. */
  #isSpoiled = false

  constructor(client: Client, watcher: Watcher) {
    this.#client = client
    this.#watcher = watcher
  }

  async all(model: StrictModel, offer: unknown, calls: Iterable<Call>): Promise<Finding[]> {
    const commands = commandsOf(model.features)
    const state = await this.#follow(model.begin(offer), 0)
    // Every run begins the same way, so a report leaves that out.
    this.#lines = []
    for (const call of state === undefined ? [] : calls) {
      if (this.#isOver()) break
      const before = this.#lines.length
      this.#calls.push(call)
      const steps = commands.get(call.command)?.play(state, call)
      if (steps !== undefined) await this.#follow(steps, call.age)
      if (this.#lines.length > before || this.#isSpoiled) this.#watcher.onCall?.(call, this.#isSpoiled)
    }
    return this.#findings
  }

  #isOver(): boolean {
    return this.#isSpoiled || this.#watcher.isOver(this.#findings)
  }

  /** Undefined if the steps did not come to their end. */
  async #follow<Result>(steps: Steps<Result>, age: number): Promise<Result | undefined> {
    let next = steps.next()
    while (next.done !== true) {
      const answer = await this.#exchange(next.value, age)
      if (answer === undefined || this.#isOver()) return undefined
      next = steps.next(answer)
    }
    return next.value
  }

  async #exchange(exchange: Exchange, age: number): Promise<Fields | undefined> {
    try {
      const { answer, via, checks, surplus = [] } = await this.#settled(exchange, age)
      if (this.#isExcused(exchange, answer, checks)) return undefined
      const lineAbout = (check?: Check): Line => ({
        request: printable(exchange.says),
        answer: answerText(exchange, answer, check?.expectation),
        via,
      })
      this.#watcher.onCheck?.(answered, true)
      for (const [message, bytes] of surplus) this.#checkEnd(lineAbout(), message, bytes)
      for (const check of checks) {
        const [rule] = check.expectation
        this.#watcher.onCheck?.(rule, check.isKept)
        if (!check.isKept)
          this.#find(lineAbout(check), {
            rule,
            expected: allowedText(check.expectation),
            mayLag: mayLagIn(exchange, rule),
          })
      }
      this.#lines.push(lineAbout())
      this.#isSpoiled = exchange.writes === true && checks[0]?.isKept === false
      return answer
    } catch (error) {
      if (error instanceof NoAnswer) this.#unanswered(exchange, error)
      else if (error instanceof Hindered)
        this.#hindered(
          error,
          exchange.expect.map(([rule]) => rule),
        )
      else if (!(error instanceof NotOffered || error instanceof Stopped)) throw error
      return undefined
    }
  }

  /** Sends a request, and again while its response may still become right. */
  async #settled(exchange: Exchange, age: number): Promise<Reply & { readonly checks: readonly Check[] }> {
    const start = performance.now()
    for (let pause = retryBackoff.first; ; pause = Math.min(2 * pause, retryBackoff.max)) {
      this.#watcher.onRequest?.()
      const waited = performance.now() - start
      const sent = await this.#client.send(exchange.f, exchange.request, age)
      const checks = checksOf(exchange, sent.answer)
      const mayHeal = ({ isKept, expectation: [rule] }: Check): boolean =>
        !isKept && mayLagIn(exchange, rule) && waited < this.#watcher.patience(rule.name)
      if (!checks.some(mayHeal)) return { ...sent, checks }
      // A response that had no time to become right is not judged.
      if (this.#isOver()) throw new Stopped()
      await sleep(pause)
    }
  }

  #isExcused(exchange: Exchange, answer: Fields, checks: readonly Check[]): boolean {
    const [rule] = checks.find(({ isKept }) => !isKept)?.expectation ?? []
    const excuse = rule && this.#client.excuse?.({ rule: rule.name, answer, mayLag: mayLagIn(exchange, rule) })
    if (rule === undefined || excuse === undefined) return false
    this.#hindered(excuse, [rule])
    return true
  }

  #hindered(hindrance: Hindered, rules: readonly Rule[]): void {
    this.#watcher.onHindrance?.(hindrance, rules)
    this.#isSpoiled = !hindrance.isHarmless
  }

  #checkEnd({ request }: Line, via: string, bytes: number): void {
    const rule = surplusRules["answers-end-with-their-last-field"]
    this.#watcher.onMessage?.(via, true)
    this.#watcher.onCheck?.(rule, bytes === 0)
    if (bytes > 0)
      this.#find({ request, via, answer: `bytes after the last field: ${bytes}` }, { rule, expected: "none" })
  }

  #unanswered({ f, says, expect: [first] }: Exchange, { message, via }: NoAnswer): void {
    const line = { request: printable(says), answer: printable(message) }
    const expected = first === undefined ? "a response" : allowedText(first)
    this.#watcher.onCheck?.(answered, false)
    if (via !== undefined) this.#watcher.onMessage?.(via, false)
    this.#find(line, {
      id: `${answered.name}/${via?.split(" ")[0] ?? f}`,
      rule: answered,
      expected,
      unchecked: first?.[0],
    })
    this.#lines.push(line)
    this.#isSpoiled = true
  }

  #find(last: Line, what: Pick<Finding, "rule" | "expected"> & Partial<Finding>): void {
    const found = { id: what.rule.name, mayLag: false, ...what, lines: [...this.#lines, last], calls: [...this.#calls] }
    if (!this.#findings.some(({ id }) => id === found.id)) this.#findings.push(found)
  }
}
