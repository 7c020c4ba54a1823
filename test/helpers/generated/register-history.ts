import { newRandom } from "../../../src/support/seeded-random.ts"

export interface RegisterRun {
  readonly operations: number
  readonly clients: number
  /** How many different values are written. */
  readonly values: number
  /** The share of writes without a response. Half of them take effect, some after their client has given up. */
  readonly lost: number
  readonly seed: number
}

/** A line of a history. Unlike ours, a response repeats its request, as in Jepsen. */
export interface RegisterLine {
  readonly process: number
  readonly type: "invoke" | "ok" | "fail" | "info"
  readonly f: "read" | "write" | "cas"
  readonly from?: number
  readonly value?: number | "nil"
}

/** What busy clients see of a correct register that begins as `nil`. */
export function registerHistory({ operations, clients, values, lost, seed }: RegisterRun): readonly RegisterLine[] {
  const { below } = newRandom(seed)
  const lines: RegisterLine[] = []
  /** For each client, its request, and then its response. */
  const open = new Map<number, RegisterLine>()
  const late: RegisterLine[] = []
  let current: number | "nil" = "nil"

  function requestOf(process: number): RegisterLine {
    const f = (["read", "write", "cas"] as const)[below(3)] ?? "read"
    const from = current === "nil" || below(2) === 0 ? below(values) : current
    return { process, type: "invoke", f, ...(f === "cas" && { from }), ...(f !== "read" && { value: below(values) }) }
  }

  function done(request: RegisterLine): RegisterLine {
    if (request.f === "read") return { ...request, type: "ok", value: current }
    if (request.f === "cas" && request.from !== current) return { ...request, type: "fail" }
    current = request.value ?? current
    return { ...request, type: "ok" }
  }

  function answerTo(request: RegisterLine): RegisterLine {
    if (request.f === "read" || below(10_000) >= lost * 10_000) return done(request)
    const luck = below(4)
    if (luck === 0) done(request)
    if (luck === 1) late.push(request)
    return { ...request, type: "info" }
  }

  for (let begun = 0; begun < operations || open.size > 0;) {
    if (below(20) === 0) late.splice(0, 1).forEach(done)
    const client = below(clients)
    const line = open.get(client)
    if (line?.type === "invoke") open.set(client, answerTo(line))
    else if (line !== undefined) {
      lines.push(line)
      open.delete(client)
    } else if (begun < operations) {
      const request = requestOf(client)
      lines.push(request)
      open.set(client, request)
      begun += 1
    }
  }
  return lines
}
