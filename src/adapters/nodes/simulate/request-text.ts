import { formatList } from "../../../support/text.ts"
import type { NodeEvent } from "../../protocol/node-types.ts"
import type { NodeStep } from "../../protocol/steps.ts"

export const formatIds = (ids: Iterable<number>): string =>
  formatList([...new Set(ids)].sort((a, b) => a - b).map(String))

const formatVoters = (ids: readonly number[]): string => `voter${ids.length > 1 ? "s" : ""} ${formatIds(ids)}`

/** What a leader is asked to do, such as `add voter 4`. */
export function describeRequest(request: Pick<NodeEvent | NodeStep, "op" | "target" | "add" | "remove">): string {
  const { op, target, add = [], remove = [] } = request
  if (op === "transferLeadership") return `hand over to ${target}`
  if (op === "addLearner") return `add learner ${target}`
  if (op !== "changeVoters") return `${op === "addVoter" ? "add" : "remove"} voter ${target}`
  if (add.length > 0 && remove.length > 0) return `replace ${formatVoters(remove)} with ${formatIds(add)}`
  return add.length > 0 ? `add ${formatVoters(add)}` : `remove ${formatVoters(remove)}`
}
