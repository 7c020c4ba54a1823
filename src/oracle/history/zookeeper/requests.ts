// Converts a request, as the history records it, to the operation that both the checker and the reference model use.

import type { ZooKeeperEvent } from "./events.ts"
import type { VisibleTreeOperation, VisibleTreeWrite } from "./model/operations.ts"

/** The operation that a client requests. */
export function toOperation(event: ZooKeeperEvent): VisibleTreeOperation {
  const { f, path = "/", watch, final: isFinal, operations = [] } = event
  switch (f) {
    case "get":
    case "exists":
    case "children":
      return { f, path, ...(watch !== undefined && { watch }), ...(isFinal !== undefined && { final: isFinal }) }
    case "multi":
      return { f, operations: operations.map(toWrite) }
    case "create":
    case "set":
    case "delete":
    case "check":
      return toWrite({ ...event, f, path })
    case "connect":
    case "close":
      return { f }
    default:
      return { f: "sync" }
  }
}

type Given = Pick<ZooKeeperEvent, "value" | "version" | "ephemeral" | "sequential"> &
  Pick<VisibleTreeWrite, "f" | "path">

function toWrite({ f, path, value, version, ephemeral, sequential }: Given): VisibleTreeWrite {
  const data = value === undefined ? {} : { value }
  const expected = version === undefined ? {} : { version }
  if (f === "set") return { f, path, ...data, ...expected }
  if (f !== "create") return { f, path, ...expected }
  return { f, path, ...data, ...(ephemeral && { ephemeral }), ...(sequential && { sequential }) }
}
