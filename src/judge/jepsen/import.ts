import { check } from "../../spec/check.ts"
import { dotted } from "../../spec/problem.ts"
import type { History } from "../read/history.ts"
import { logsIn } from "./logs.ts"
import { type JepsenOperation, jepsenOperation, type Numbered, refusal } from "./operation.ts"
import { hasKeys, isOnRegister, registerEvent } from "./register-events.ts"

/**
 * Translates a history of Jepsen 0.3.13 to ours. It can be of these workloads:
 *
 * - `jepsen.tests.kafka`, which `jepsen.redpanda` 0.1.4 uses too: clients send to partitions and poll them.
 * - `jepsen.tests.cycle.append` with one part in each transaction, as in `jepsen.redpanda`: clients append to lists and read
 *   them. A list is judged as the log of a partition.
 * - `jepsen.tests.linearizable-register`, or any other with `read`, `write` and `cas`, also with `jepsen.independent`.
 *
 * Operations without a counterpart are counted as left out.
 */
export function jepsenHistory(source: History): History {
  const operations = Array.from(source.events(), ({ data, number }) => ({
    operation: checked(source, data, number),
    number,
  })).filter(({ operation }) => /^\d+$/.test(operation.process)) // The nemesis has a name.
  const onRegisters = operations.filter(({ operation }) => isOnRegister(operation))
  return onRegisters.length > 0 && onRegisters.length === operations.length
    ? registersIn(source, operations)
    : logsIn(source, () => operations)
}

function registersIn(source: History, operations: readonly Numbered[]): History {
  const isKeyed = hasKeys(operations.map(({ operation }) => operation))
  const events = operations.map(({ operation }, at) => ({ data: registerEvent(operation, isKeyed), number: at + 2 }))
  return {
    ...source,
    events: () => [{ data: { format: "quorate-history/1", system: "register" }, number: 1 }, ...events],
    originOf: (number) => operations[number - 2]?.number ?? number,
  }
}

function checked(source: History, data: unknown, number: number): JepsenOperation {
  const operation = check(jepsenOperation, data)
  if (operation.ok) return operation.value
  const says = operation.mistakes.map(({ path, says: what }) => `${dotted(path)}: ${what}`.replace(/^: /, ""))
  throw refusal(source, number, says.join("; "))
}
