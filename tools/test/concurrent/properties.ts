// Presents the properties of the history checker as rules of the test, so that both phases share one report.

import { defineRules, guarantee, type StrictRule } from "../../strict/core/rule.ts"
import type { RecordedLine, RecordedOperation } from "./operations.ts"

/** The name of the second phase, as a feature and as a row of the report. */
export const concurrency = "concurrency"

/** The properties of the checker for one system, as rules of the test. */
export interface LiveProperties<L extends RecordedLine = RecordedLine> {
  readonly rules: Readonly<Record<string, StrictRule>>
  /** Whether the checker goes on after a violation. */
  readonly judgesAll: boolean
  /** The responses that show work: writes that were acknowledged, and reads that show data. */
  progress(operations: readonly RecordedOperation<L>[]): { readonly writes: number; readonly reads: number }
  /** For each rule, how many responses of a history it says something about. */
  counts(
    operations: readonly RecordedOperation<L>[],
    config: Readonly<Record<string, unknown>>,
  ): Readonly<Record<string, number>>
}

/** The one rule of the phase that needs no judge. */
export const { "cluster-serves-again": servesAgain } = defineRules({
  "cluster-serves-again": guarantee(
    "Every server is available again after each fault and after the concurrent workload",
    "Kafka's design, Replication; ZooKeeper's internals, Leader Activation",
  ),
})

export const listLiveRules = ({ rules }: LiveProperties): LiveProperties["rules"] => ({
  ...rules,
  [servesAgain.name]: servesAgain,
})

/** A sentence of the checker as that of a rule, without the advice that may follow it. */
export const firstSentence = (says: string): string => says.replace(/\.( .*)?$/s, "")
