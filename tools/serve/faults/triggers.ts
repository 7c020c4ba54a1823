import { formatSuggestion } from "../../../src/support/nearest.ts"
import type { TriggerStatus } from "../types.ts"
import { refuse } from "../usage.ts"
import type { ServedFaultTarget, TriggerRequest } from "./target.ts"
import type { Trigger } from "./types.ts"

const triggersKept = 1000

/** The faults that wait for a request, and what became of them. */
export class FaultTriggers<Request extends TriggerRequest> {
  readonly #armed: { status: TriggerStatus }[] = []
  readonly #target: ServedFaultTarget<Request>

  constructor(target: ServedFaultTarget<Request>) {
    this.#target = target
  }

  get statuses(): readonly TriggerStatus[] {
    return this.#armed.map(({ status }) => status)
  }

  /**
   * Lets `act` run once, at a request. `onError` gets what it throws. The request is the `count`th one of `api` from
   * now on, at `moment`. With `error`, it also fails with that error, and only requests whose response can carry it are
   * counted.
   */
  arm(
    { api, count = 1, error, moment = error === undefined ? "done" : "received" }: Trigger,
    act: ((request: Request) => void) | undefined,
    onError = (error: unknown): void => this.#target.host.fail(error),
    command = `at ${api} ${count} ${moment}${error === undefined ? "" : ` error ${error}`}`,
  ): { readonly hasFired: boolean } {
    const { apis, moments, node, watchers, codeOf } = this.#target
    const wanted = apis.find((name) => name.toLowerCase() === `${api}`.toLowerCase())
    if (wanted === undefined) refuse(`expected an API name, found ${api}${formatSuggestion(`${api}`, apis)}`)
    if (!Number.isInteger(count) || count < 1) refuse(`expected a count of 1 or more, found ${count}`)
    if (!moments.includes(moment)) refuse(`expected one of ${moments.join(", ")}, found ${moment}`)
    const code = error === undefined ? undefined : codeOf(error)
    const entry: { status: TriggerStatus } = { status: { command, state: "waiting" } }
    const handle = { hasFired: false }
    let seen = 0
    const disarm = watchers.add((request, now) => {
      if (request.api !== wanted || now !== moment || (code && !request.canFail?.(code))) return
      seen += 1
      if (seen < count) return
      disarm()
      handle.hasFired = true
      entry.status = { command, state: "fired", [node]: request[node] }
      try {
        if (code) request.fail?.(code)
        act?.(request)
      } catch (cause) {
        entry.status = {
          ...entry.status,
          state: "not possible",
          reason: cause instanceof Error ? cause.message : `${cause}`,
        }
        onError(cause)
      }
    })
    this.#armed.push(entry)
    if (this.#armed.length > triggersKept) this.#armed.shift()
    return handle
  }
}
