import { formatData, formatList, isMap } from "../../../support/text.ts"
import type { History, LeftOut } from "../read/history.ts"
import { logsIn } from "./logs.ts"
import { isOfClient, type Numbered, operationOf } from "./operation.ts"
import { registersIn } from "./register-events.ts"
import { registerShapeOf } from "./register-shape.ts"

/**
 * Translates a history of Jepsen 0.3.13 to ours. It can be of these workloads:
 *
 * - `jepsen.tests.kafka`, which `jepsen.redpanda` 0.1.4 uses too: clients send to partitions and poll them.
 * - `jepsen.tests.cycle.append` with one part in each transaction, as in `jepsen.redpanda`: clients append to lists and read
 *   them. A list is checked as the log of a partition.
 * - `jepsen.tests.linearizable-register`, or any other with `read`, `write` and `cas`, also with `jepsen.independent`.
 *
 * Operations without a counterpart are counted as left out.
 */
export function jepsenHistory(file: History): History {
  const source = namingOthers(file)
  const shape = registerShapeOf(clientOperationsIn(source))
  return shape === undefined ? logsIn(source, () => clientOperationsIn(source)) : registersIn(source, shape)
}

function* clientOperationsIn(source: History): Iterable<Numbered> {
  for (const { data, number } of source.events())
    if (isOfClient(data)) yield { operation: operationOf(source, data, number), number }
}

/** The same history, which lists the processes that are neither clients nor the nemesis as left out. */
function namingOthers(file: History): History {
  const others = new Set<string>()
  const leftOut = (): LeftOut => ({
    what: `the operations of ${formatList([...others].slice(0, 5))}${others.size > 5 ? ", among others" : ""}`,
    why: "Only numbered processes are Jepsen clients.",
  })
  return {
    ...file,
    *events(isWanted) {
      for (const event of file.events(isWanted)) {
        const { data } = event
        if (isMap(data) && !isOfClient(data) && data.process !== "nemesis") others.add(formatData(data.process))
        yield event
      }
    },
    leftOut: () => [...(file.leftOut?.() ?? []), ...(others.size === 0 ? [] : [leftOut()])],
  }
}
