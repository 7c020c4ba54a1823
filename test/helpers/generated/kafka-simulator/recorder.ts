import type { Isolation, Numbers, VisibleRecord } from "./log.ts"
import type { Transaction } from "./transactions.ts"
import type { Task, World } from "./world.ts"

/** The fields of a request. The others only go into the history. */
export interface SimulatedRequest extends Partial<Numbers> {
  readonly f: string
  readonly partition?: string
  readonly values?: readonly string[]
  readonly acks?: "all" | "1"
  readonly input?: { readonly partition: string; readonly offset: number } | undefined
  readonly group?: string
  readonly offset?: number
  readonly final?: boolean
  readonly [field: string]: unknown
}

export interface SimulatedResponse {
  readonly type: "ok" | "fail" | "info"
  readonly offset?: number
  readonly [field: string]: unknown
}

/** What the server does with a request. Without a response, the request must wait and is tried again. */
export type Effect = () => SimulatedResponse | undefined

export interface Operation {
  readonly process: string
  readonly request: SimulatedRequest
  readonly transaction: Transaction | undefined
  /** The places of the two lines. */
  readonly sent: number
  answered: number
  answer?: SimulatedResponse
}

/** The records of one partition that a client was given. */
export interface Read {
  readonly partition: string
  readonly isolation: Isolation
  /** Where the history shows that the read had to begin. */
  readonly from: number | "start" | "unknown"
  readonly records: readonly VisibleRecord[]
  readonly operation: Operation
}

export const ok: SimulatedResponse = { type: "ok" }
export const refused = (error: string): SimulatedResponse => ({ type: "fail", error })
export const isOk = (operation: Operation): boolean => operation.answer?.type === "ok"

/** Carries requests and responses, loses some, and writes the history. */
export class Recorder {
  readonly lines: Readonly<Record<string, unknown>>[] = []
  readonly operations: Operation[] = []
  readonly reads: Read[] = []
  private readonly world: World

  constructor(world: World) {
    this.world = world
  }

  invoke(process: string, request: SimulatedRequest, transaction?: Transaction): Operation {
    const operation = { process, request, transaction, sent: this.lines.length, answered: Number.POSITIVE_INFINITY }
    this.lines.push({ process, type: "invoke", op: operation.sent, ...request })
    this.operations.push(operation)
    return operation
  }

  answer(operation: Operation, answer: SimulatedResponse): Operation {
    Object.assign(operation, { answer, answered: this.lines.length })
    this.lines.push({ process: operation.process, f: operation.request.f, op: operation.sent, ...answer })
    return operation
  }

  /** A call that does not leave the client. */
  local(process: string, request: SimulatedRequest): void {
    this.answer(this.invoke(process, request), ok)
  }

  /** A request that gets no proper answer may take effect at any later time, or never. */
  *send(process: string, request: SimulatedRequest, effect: Effect, transaction?: Transaction): Task<Operation> {
    const { world } = this
    const operation = this.invoke(process, request, transaction)
    if (!world.suffers(10)) {
      const answer = yield* this.served(effect)
      yield world.delay()
      return this.answer(operation, answer)
    }
    if (world.chance(70)) world.start(this.servedUnseen(operation, effect))
    yield world.delay()
    return world.chance(10) ? operation : this.answer(operation, world.pick(failuresOf(request)))
  }

  private *served(effect: Effect): Task<SimulatedResponse> {
    for (;;) {
      yield this.world.delay()
      const answer = effect()
      if (answer !== undefined) return answer
    }
  }

  private *servedUnseen(operation: Operation, effect: Effect): Task {
    const { type } = yield* this.served(effect)
    this.world.note("a request takes effect in spite of its error", type === "ok" && operation.answer?.type === "fail")
  }
}

/** The errors that do not say whether the request took effect. Not every recorder knows that. */
function failuresOf({ f, acks }: SimulatedRequest): readonly SimulatedResponse[] {
  const moved = f === "produce" ? "NOT_LEADER_OR_FOLLOWER" : "NOT_COORDINATOR"
  const errors = acks === "1" ? ["TimeoutException"] : ["TimeoutException", moved]
  return [{ type: "info" }, { type: "info", error: "NETWORK_EXCEPTION" }, ...errors.map(refused)]
}
