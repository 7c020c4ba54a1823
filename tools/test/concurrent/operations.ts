// Pairs the requests and responses of a recorded history, to count what the concurrent clients have done.

import { cached } from "../../../src/support/collections.ts"

/** The fields that each line of a history has. */
export interface RecordedLine {
  readonly process?: string | number
  readonly type?: string
  readonly f?: string
  readonly op?: number
  readonly error?: string
  readonly final?: boolean
}

/** A request and its response. An event is both. */
export interface RecordedOperation<L extends RecordedLine = RecordedLine> {
  readonly request: L
  readonly answer: L
  /** Whether the process still waited for another response when it sent the request. */
  readonly wasPipelined: boolean
  /** The earlier operation of the same process that was answered last. */
  readonly previous: RecordedOperation<L> | undefined
}

/** Joins each response in the lines of a history with its request. */
export function pairOperations<L extends RecordedLine>(lines: readonly L[]): readonly RecordedOperation<L>[] {
  const processes = new Map<unknown, Process<L>>()
  return lines.flatMap((line) => {
    const process = cached(processes, line.process, (): Process<L> => ({ open: new Map() }))
    const { open, latest } = process
    if (line.type === "event") return [{ request: line, answer: line, wasPipelined: false, previous: latest }]
    if (line.type === "invoke") open.set(line.op, { request: line, wasPipelined: open.size > 0 })
    // `op` numbers the requests of a client that has several in flight. A client with one at a time has none, so its
    // key is undefined.
    const sent = open.get(line.op)
    if (sent === undefined || line.type === "invoke") return []
    open.delete(line.op)
    process.latest = { ...sent, answer: line, previous: latest }
    return [process.latest]
  })
}

interface Process<L extends RecordedLine> {
  readonly open: Map<number | undefined, Pick<RecordedOperation<L>, "request" | "wasPipelined">>
  latest?: RecordedOperation<L>
}

export function succeeded({ request, answer }: RecordedOperation, ...fs: readonly string[]): boolean {
  return answer.type === "ok" && fs.includes(request.f ?? "")
}
