import { type RegisterLine, registerHistory } from "../../../test/helpers/generated/register-history.ts"

/** A value that is written, overwritten and then read. No other operation writes it. */
const staleRead: readonly RegisterLine[] = [
  { process: 0, type: "invoke", f: "write", value: 100 },
  { process: 0, type: "ok", f: "write", value: 100 },
  { process: 0, type: "invoke", f: "write", value: 0 },
  { process: 0, type: "ok", f: "write", value: 0 },
  { process: 0, type: "invoke", f: "read" },
  { process: 0, type: "ok", f: "read", value: 100 },
]

/** The history of five clients of a register with five values, with 2 % of the writes unanswered, in Jepsen's EDN. */
export function registerLines(operations: number, seed: number, isStale: boolean): readonly string[] {
  const lines = registerHistory({ operations, clients: 5, values: 5, lost: 0.02, seed })
  return [...lines, ...(isStale ? staleRead : [])].map(
    ({ process, type, f, from, value = "nil" }) =>
      `{:process ${process}, :type :${type}, :f :${f}, :value ${f === "cas" ? `[${from} ${value}]` : value}}`,
  )
}
