// What a user has given, and a check would not use. An option is refused, because its user expects an effect.

import { QuorateError } from "../../support/errors.ts"
import { formatList } from "../../support/text.ts"
import type { AdapterConnection } from "../protocol/connection.ts"
import { raftStateRules } from "../protocol/rules.ts"
import { memberOperations } from "../protocol/steps.ts"
import type { RunCounts } from "../result/finished-run.ts"

/** By rule: the setting without which it is not checked. */
const claimsOfRules: Readonly<Record<string, "preVote" | "checkQuorum">> = {
  "pre-vote-keeps-epoch": "preVote",
  "isolated-leader-steps-down": "checkQuorum",
}

/** By rule: the steps of which it needs one. */
const stepsOfRules: Readonly<Record<string, readonly string[]>> = {
  "reads-are-linearizable": ["read"],
  "reads-finish": ["read"],
  "transfers-finish": ["transferLeadership"],
  "voter-changes-finish": memberOperations,
}

/** What the adapter would need for a rule to be checked. Undefined if it has that. `counts` are those of the runs so far. */
export function findMissingForRule(
  rule: string,
  { settings, has }: AdapterConnection,
  { seen }: RunCounts,
): string | undefined {
  const claim = claimsOfRules[rule]
  if (claim !== undefined && settings?.[claim] !== true) return claim
  const steps = stepsOfRules[rule]
  if (steps !== undefined && !steps.some(has)) return `the step ${steps.join(" or ")}`
  const needsRaftState = raftStateRules.some((one) => one === rule)
  return needsRaftState && !seen.has("raftStates") ? "the field raft in its status" : undefined
}

/** What the statuses of a replay have lacked for its rule to have anything to check. */
export function findUnshownForRule(rule: string, { seen }: RunCounts): string | undefined {
  if (rule === "votes-and-epochs-are-kept") {
    if (!seen.has("votesToKeep")) return "raft.votedFor"
    return seen.has("recoveringStatuses") ? "no recovering node" : undefined
  }
  const needsEntries = raftStateRules.some((one) => one === rule)
  return needsEntries && !seen.has("statusesWithEntries") ? "entries in raft.terms" : undefined
}

/**
 * Throws for a setting or a skipped rule that would have no effect. It needs the counts of a finished run, because only
 * a run shows the steps and the status of an adapter in this process.
 */
export function refuseIdleOptions(
  skipRules: readonly string[],
  connection: AdapterConnection,
  counts: RunCounts,
): void {
  if (connection.settings?.followerReads && !connection.has("read"))
    throw new QuorateError(
      "USAGE",
      "the setting followerReads would have no effect, because the adapter lacks the step read",
    )
  for (const rule of skipRules) {
    const missing = findMissingForRule(rule, connection, counts)
    if (missing !== undefined)
      throw new QuorateError(
        "USAGE",
        `skipping ${rule} would have no effect, because that rule is checked only if the adapter has ${missing}`,
      )
  }
}

/**
 * Notes on status keys and steps that the check does not use. They are not refused, because one node class may serve
 * several adapters.
 */
export function listUnusedInputNotes({
  unusedStatusKeys = new Set(),
  settings,
  has,
}: AdapterConnection): readonly string[] {
  const keys = formatList([...unusedStatusKeys])
  const hasIdleReconnect = settings !== undefined && !settings.orderedLinks && has("reconnect")
  return [
    ...(keys === "" ? [] : [`The status also has ${keys}, which Quorate does not read.`]),
    ...(hasIdleReconnect ? ["The step reconnect is not used, because the adapter lacks orderedLinks."] : []),
  ]
}
