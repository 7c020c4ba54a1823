import { suggestion } from "../../support/nearest.ts"
import type { Watcher } from "../exchange.ts"
import type { Ports } from "../ports.ts"
import type { TriggerStatus } from "../types.ts"
import { refuse } from "../usage.ts"
import { chosenError } from "./errors.ts"
import { type CaughtRequest, moments, type Trigger } from "./types.ts"

const triggersKept = 1000

/** The faults that wait for a request, and what became of them. */
export class Triggers {
  readonly #armed: { status: TriggerStatus }[] = []
  readonly #ports: Ports

  constructor(ports: Ports) {
    this.#ports = ports
  }

  get statuses(): readonly TriggerStatus[] {
    return this.#armed.map(({ status }) => status)
  }

  /** Lets `act` run once, at a request. `onError` gets what it throws. */
  arm(
    { api, count = 1, error, moment = error === undefined ? "done" : "received" }: Trigger,
    act: ((request: CaughtRequest) => void) | undefined,
    onError: (error: unknown) => void,
    command = `at ${api} ${count} ${moment}${error === undefined ? "" : ` error ${error}`}`,
  ): { readonly hasFired: boolean } {
    const apis = [...this.#ports.offered.keys()]
    const wanted = apis.find((name) => name.toLowerCase() === `${api}`.toLowerCase())
    if (wanted === undefined) refuse(`expected an API name, found ${api}${suggestion(`${api}`, apis)}`)
    if (!Number.isInteger(count) || count < 1) refuse(`expected a count of 1 or more, found ${count}`)
    if (!moments.includes(moment)) refuse(`expected one of ${moments.join(", ")}, found ${moment}`)
    const code = error === undefined ? undefined : chosenError(error)
    const entry: { status: TriggerStatus } = { status: { command, state: "waiting" } }
    const handle = { hasFired: false }
    let seen = 0
    const watcher: Watcher = (request, now) => {
      if (request.api !== wanted || now !== moment || (code && !request.canFail(code))) return
      seen += 1
      if (seen < count) return
      disarm()
      handle.hasFired = true
      entry.status = { command, state: "fired", broker: request.broker }
      try {
        if (code) request.fail(code)
        act?.(request)
      } catch (cause) {
        entry.status = {
          ...entry.status,
          state: "not possible",
          reason: cause instanceof Error ? cause.message : `${cause}`,
        }
        onError(cause)
      }
    }
    const disarm = this.#ports.watch(watcher)
    if (this.#armed.push(entry) > triggersKept) this.#armed.shift()
    return handle
  }
}
