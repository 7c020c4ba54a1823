import { badHistory, type History, type NumberedEvent } from "../read/history.ts"
import { remembered } from "../read/remembered.ts"
import { newTally } from "./left-out.ts"
import { listWorkload } from "./lists.ts"
import { type JepsenOperation, microOperationsOf, type Numbered } from "./operation.ts"
import { isOnQueue, queueWorkload } from "./queue.ts"
import type { Workload } from "./workload.ts"

/** The history of Kafka that a history of Jepsen about queues or lists amounts to. */
export function logsIn(source: History, read: () => Iterable<Numbered>): History {
  /** For each event, the number of the operation that it was made of. The header comes first. */
  const origins = [1]
  const tally = newTally()

  function* translated(): Iterable<NumberedEvent> {
    const { config, invoked, completed } = workloadOf(read)
    yield { data: { format: "quorate-history/1", system: "kafka", config }, number: 1 }
    /** By process: its invocation, or null if that is left out. */
    const open = new Map<string, JepsenOperation | null>()
    for (const { operation, number } of read()) {
      const { process, type } = operation
      const invocation = open.get(process)
      if (type !== "invoke" && invocation === undefined)
        throw badHistory(source, number, `expected the end of an operation, and process ${process} has begun none`)
      let events: ReturnType<Workload["invoked"]> = []
      if (type === "invoke") events = invoked(operation)
      else if (invocation) events = completed(operation, invocation)
      if (events === undefined) tally.add(operation)
      if (type === "invoke") open.set(process, events === undefined ? null : operation)
      else open.delete(process)
      for (const event of events ?? []) {
        origins.push(number)
        yield { data: { process, ...event }, number: origins.length }
      }
    }
  }

  return {
    ...source,
    events: remembered(translated()),
    originOf: (number) => origins[number - 1] ?? number,
    leftOut: () => [...(source.leftOut?.() ?? []), ...tally.leftOut()],
  }
}

/** The first transaction shows the workload. */
function workloadOf(read: () => Iterable<Numbered>): Workload {
  for (const { operation } of read()) {
    const parts = microOperationsOf(operation)
    if (parts.some(isOnQueue)) return queueWorkload()
    if (parts.some(([name]) => /^(append|r|w)$/.test(name))) return listWorkload(read())
  }
  return queueWorkload()
}
