import type { KafkaRecord } from "../../src/wire/kafka/records.ts"

/** The fields of a recorded line that are read back. */
export interface Line {
  readonly process?: string
  readonly type?: string
  readonly f?: string
  readonly error?: string
  readonly final?: boolean
  readonly isolation?: string
  readonly group?: string
  readonly partition?: string
  readonly offset?: number
  readonly value?: string
  readonly values?: readonly string[]
  readonly producer?: object
  readonly input?: object
  readonly records?: readonly KafkaRecord[]
  readonly polled?: { readonly [partition: string]: readonly KafkaRecord[] }
}

export interface Operation {
  readonly request: Line
  readonly answer: Line
  /** The last operation before it with the same values, if it sends a batch again. */
  readonly earlier: Operation | undefined
  /** The operations of its process since the `begin` of its transaction. */
  readonly transaction: readonly Operation[]
}

export function valuesOf({ value, values = [] }: Line): readonly string[] {
  return value === undefined ? values : [value]
}

/** Joins each request of a recorded history with its answer. */
export function operationsOf(lines: readonly Line[]): readonly Operation[] {
  const requests = new Map<unknown, Line>()
  const transactions = new Map<unknown, readonly Operation[]>()
  const sent = new Map<string | undefined, Operation>()
  return lines.flatMap((line) => {
    if (line.type === "invoke") requests.set(line.process, line)
    const request = requests.get(line.process)
    if (request === undefined || request === line) return []
    const [value] = valuesOf(request)
    const transaction = request.f === "begin" ? [] : transactions.get(line.process)
    const operation = { request, answer: line, earlier: sent.get(value), transaction: transaction ?? [] }
    if (value !== undefined) sent.set(value, operation)
    if (transaction !== undefined) transactions.set(line.process, [...transaction, operation])
    return [operation]
  })
}

export function succeeded({ request, answer }: Operation, f: string): boolean {
  return request.f === f && answer.type === "ok"
}

const writesOf = ({ transaction }: Operation) => transaction.filter((one) => succeeded(one, "produce"))
const hasRecords = ({ answer }: Operation) => Object.values(answer.polled ?? { any: answer.records }).flat().length > 0

/** What a history must show, so that its verdict says something about it. */
const kinds: { readonly [kind: string]: (operation: Operation) => boolean } = {
  "a batch": (one) => succeeded(one, "produce") && valuesOf(one.request).length > 1,
  "a batch sent again after its answer": (one) => succeeded(one, "produce") && one.earlier?.answer.type === "ok",
  "a batch sent again after a lost answer": (one) => succeeded(one, "produce") && one.earlier?.answer.type === "info",
  "a batch of an old epoch": ({ earlier, answer }) =>
    earlier !== undefined && answer.error === "INVALID_PRODUCER_EPOCH",
  "a commit on two partitions": (one) =>
    succeeded(one, "commit") && new Set(writesOf(one).map(({ request }) => request.partition)).size > 1,
  "an abort": (one) => succeeded(one, "abort"),
  "a fenced commit": ({ request, answer }) => request.f === "commit" && answer.error === "PRODUCER_FENCED",
  "a commit with offsets": (one) =>
    succeeded(one, "commit") && one.transaction.some((step) => succeeded(step, "send-offsets")),
  "an output with its input": (one) => succeeded(one, "produce") && one.request.input !== undefined,
  "a commit of an offset": (one) => succeeded(one, "commit-offsets") && one.request.offset !== 0,
  "a committed offset": (one) => succeeded(one, "committed") && (one.answer.offset ?? 0) > 0,
  "a seek": (one) => succeeded(one, "seek"),
  ...Object.fromEntries(
    ["fetch", "poll"].flatMap((f) =>
      ["read_committed", "read_uncommitted"].map((isolation) => [
        `a ${f} with ${isolation}`,
        (one: Operation) => succeeded(one, f) && one.request.isolation === isolation && hasRecords(one),
      ]),
    ),
  ),
}

/** The kinds of operation that a history does not show yet. */
export function missingKinds(lines: readonly string[]): readonly string[] {
  const operations = operationsOf(lines.map((line) => JSON.parse(line)))
  return Object.entries(kinds).flatMap(([kind, isOne]) => (operations.some(isOne) ? [] : [kind]))
}
