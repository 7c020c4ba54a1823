import { counted } from "../../trace/text.ts"
import type { History, NumberedEvent } from "../read/history.ts"
import { newLastPolls } from "./last-polls.ts"
import { isTransactionOn, newTally, unjudged } from "./left-out.ts"
import { answerOf, type Fields, partitionOf, recordOf, type Shown, shownBy } from "./log-events.ts"
import { type JepsenOperation, microOperationsOf, type Numbered, refusal } from "./operation.ts"

/** An operation that was invoked and is not completed. */
interface Open {
  readonly number: number
  readonly isJudged: boolean
  readonly sends: readonly { readonly at: number; readonly op: string }[]
}

export function logsIn(source: History, read: () => Iterable<Numbered>): History {
  const operations = [...read()]
  const events: NumberedEvent[] = []
  /** For each event, the number of the operation that it was made of. The header comes first. */
  const origins = [1]
  const open = new Map<string, Open>()
  const tally = newTally()
  const lastPolls = newLastPolls()
  const transactionsOn = (what: "lists" | "queues"): number =>
    operations.filter(({ operation }) => operation.type === "invoke" && isTransactionOn(what, operation)).length
  const onQueues = transactionsOn("queues")
  const hasListTransactions = transactionsOn("lists") > 0

  const add = (origin: number, data: Fields): void => {
    origins.push(origin)
    events.push({ data, number: origins.length })
  }

  function addRead(process: string, { partition, records }: Shown, from: number, to: number, more: Fields = {}): void {
    add(from, { process, type: "invoke", f: "fetch", partition, offset: records[0]?.[0] ?? 0, ...more })
    add(to, { process, type: "ok", f: "fetch", records })
  }

  function invoke(operation: JepsenOperation, number: number): void {
    const { process, f } = operation
    const parts = microOperationsOf(operation)
    const kind = unjudged(operation, hasListTransactions)
    if (kind !== undefined) tally.add(kind, f)
    const sends = (kind === undefined ? parts : []).flatMap((part, at) => {
      const record = recordOf(part)
      if (record === undefined) return []
      add(number, { process, type: "invoke", op: `${number}.${at}`, ...record })
      return [{ at, op: `${number}.${at}` }]
    })
    if (sends.length > 0) lastPolls.sent()
    open.set(process, { number, sends, isJudged: kind === undefined })
  }

  function complete(operation: JepsenOperation, { number: from, sends, isJudged }: Open, number: number): void {
    const { process, f, type, value } = operation
    const parts = microOperationsOf(operation)
    for (const { at, op } of sends) add(number, { process, op, ...answerOf(operation, parts[at]) })
    const isSeek = f === "assign" && type === "ok" && operation["seek-to-beginning?"] === true
    const shown = type === "ok" && isJudged ? parts.flatMap(shownBy) : []
    for (const one of shown) addRead(process, one, from, number)
    if (isSeek && Array.isArray(value)) lastPolls.assigned(process, value.map(partitionOf), number)
    else if (type === "ok" && parts.some(([name]) => name === "poll")) lastPolls.polled(process, shown, number)
    else lastPolls.interrupted(process)
  }

  for (const { operation, number } of operations) {
    const { process, type } = operation
    if (type === "invoke") {
      invoke(operation, number)
      continue
    }
    const request = open.get(process)
    if (request === undefined)
      throw refusal(source, number, `expected the end of an operation, and process ${process} has begun none`)
    open.delete(process)
    complete(operation, request, number)
  }
  for (const read of lastPolls.wholeReads()) addRead(read.process, read, read.from, read.to, { final: true })
  const header = { format: "quorate-history/1", system: "kafka", config: { gaps: onQueues > 0 } }
  const isolation = {
    what: `the isolation of ${counted(onQueues, "transaction")}`,
    why: "Each part is judged by itself.",
  }
  const leftOut = [...(source.leftOut?.() ?? []), ...tally.leftOut(), ...(onQueues > 0 ? [isolation] : [])]
  return {
    ...source,
    events: () => [{ data: header, number: 1 }, ...events],
    originOf: (number) => origins[number - 1] ?? number,
    leftOut: () => leftOut,
  }
}
