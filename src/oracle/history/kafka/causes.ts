// Finds the harm that Kafka allows under weak settings, and says which setting explains it.
//
// The checker finds what the history's own settings forbid. To find a loss that a weak setting allows, it runs again as
// if that setting were safe. What only this second check finds is caused by the setting.

import { findWeakSetting } from "../../../report/losses.ts"
import type { Cause } from "../../../report/report.ts"
import type { CausedResult, HistoryCheckResult, ImpossibleResponse } from "../checker.ts"
import type { Recheck } from "../judged-system.ts"
import { lostThings } from "./properties.ts"
import type { KafkaSettings } from "./settings.ts"

const isLoss = ({ property = "" }: ImpossibleResponse): boolean => property in lostThings

/** The limit of Kafka's guarantee, as a report words it. */
const bound = "a record survives as long as one in-sync replica keeps it on disk"

export function findKafkaCauses(
  checked: HistoryCheckResult,
  settings: KafkaSettings,
  recheck: Recheck<KafkaSettings>,
  accepted: readonly string[],
): CausedResult {
  const findings = [...explainLosses(checked, settings, recheck, accepted)]
  let { leftOut, isStopped = false } = checked
  /**
   * Checks the history again with the `safe` settings, and adds the violations of further properties, or of `only` that
   * one, with this cause. Returns what that check has left out, unless the user has accepted the loss.
   */
  function add(cause: Cause, safe: KafkaSettings, only?: string): HistoryCheckResult["leftOut"] | undefined {
    const result = recheck(safe)
    const known = new Set(findings.map(({ property }) => property))
    for (const one of result.findings)
      if (!known.has(one.property) && one.property === (only ?? one.property)) findings.push({ ...one, cause })
    if ("loss" in cause && accepted.includes(cause.loss)) return undefined
    isStopped ||= result.isStopped === true
    return result.leftOut
  }
  const clean = { ...settings, uncleanElection: false }
  if (settings.uncleanElection)
    leftOut = add({ kind: "weak-setting", loss: "automaticUncleanElections" }, clean) ?? leftOut
  // `trustsWeakAcks` makes the checker require that a record with acks=1 stays, like one with acks=all.
  const weakAcks = checked.hasWeakAcks && findWeakSetting({ ...settings, acks: 1 })
  if (weakAcks) leftOut = add(weakAcks, { ...clean, trustsWeakAcks: true }) ?? leftOut
  if (settings.retries) {
    const cause = { kind: "weak-setting", loss: "retriesWithoutIdempotence" } as const
    add(cause, { ...settings, retries: false }, "records-appear-once")
  }
  return { findings, leftOut, isStopped }
}

/**
 * The findings under the history's own settings. A history does not show its faults, so a loss under safe settings is
 * beyond the guarantee only if the user says so. A loss also explains what follows from it, such as a reused offset.
 */
function explainLosses(
  { findings }: HistoryCheckResult,
  settings: KafkaSettings,
  recheck: Recheck<KafkaSettings>,
  accepted: readonly string[],
): readonly ImpossibleResponse[] {
  if (!findings.some(isLoss)) return findings
  const loss = accepted.find((name) => name === "lostDisks" || name === "lostTails")
  const cause: Cause | undefined = findWeakSetting(settings) ?? (loss && { kind: "beyond-guarantee", loss, bound })
  if (!cause) return findings.map((one) => (isLoss(one) ? { ...one, guarantee: describeGuarantee(settings) } : one))
  // With `uncleanElection`, the checker allows any loss. So a property that is still violated then does not follow from the
  // loss.
  const despiteLosses = new Set(recheck({ ...settings, uncleanElection: true }).findings.map((one) => one.property))
  return findings.map((one) => (isLoss(one) || !despiteLosses.has(one.property) ? { ...one, cause } : one))
}

const describeGuarantee = ({ minInsyncReplicas }: KafkaSettings): string =>
  minInsyncReplicas === undefined
    ? `Kafka's guarantee covers this if min.insync.replicas is at least 2: ${bound}. The history's config has no minInsyncReplicas.`
    : `Kafka's guarantee covers this: ${bound}.`
