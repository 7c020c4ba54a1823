import { QuorateError } from "../../support/errors.ts"
import type { AdapterConnection } from "../protocol/connection.ts"
import type { NodeAdapter } from "../protocol/node-types.ts"
import { optionNames } from "../protocol/options.ts"
import type { ImplementationAdapter, PartitionSetup } from "../protocol/types.ts"
import { connectNodes } from "./in-process-nodes.ts"

export function connectInProcess(adapter: ImplementationAdapter | NodeAdapter): AdapterConnection {
  const start = adapter?.subject === "nodes" ? adapter.startNode : adapter?.start
  if (!["partition", "quorum", "nodes"].includes(adapter?.subject) || typeof start !== "function")
    throw new QuorateError(
      "USAGE",
      'expected an adapter with the subject "partition" or "quorum" and a function start, or with "nodes" and a function startNode',
    )
  // Only an object literal is searched for misplaced options, because the instance of a class has fields of its own, with
  // any names.
  const keys = adapter.constructor?.name === "Object" ? Object.keys(adapter) : []
  const misplaced = keys.filter((key) => optionNames.includes(key))
  if (misplaced.length > 0)
    throw new QuorateError(
      "USAGE",
      `${misplaced.join(", ")}: options go in the second argument, as in testImplementation(adapter, { ${misplaced[0]}: … })`,
    )
  return adapter.subject === "nodes" ? connectNodes(adapter) : connectCluster(adapter)
}

function connectCluster(adapter: ImplementationAdapter): AdapterConnection {
  let running: Readonly<Record<string, (...args: unknown[]) => unknown>> | undefined
  return {
    subject: adapter.subject,
    isProgram: false,
    has: (op) => typeof running?.[op] === "function",
    async send(op, fields) {
      // The fields are in the order of the method's parameters. They are copied, so that the adapter cannot change the run's
      // own lists.
      if (op !== "start") return running?.[op]?.(...Object.values(structuredClone(fields)))
      running = (await adapter.start(fields as unknown as PartitionSetup)) as unknown as typeof running
      return undefined
    },
  }
}
