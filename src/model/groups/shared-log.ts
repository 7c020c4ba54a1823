/**
 * Lets the group coordinator keep its records in the logs of the transactions model: it adapts `TransactionLogs` to the
 * `OffsetsLog` that the coordinator's actions use.
 */
import type { Draft } from "immer"
import { current } from "../../engine/draft/index.ts"
import type { Action, Visible } from "../../engine/model.ts"
import { inStages } from "../../engine/stages.ts"
import type { BrokerId } from "../broker/ids.ts"
import { offsetsLog, type TxnLogContent } from "../transactions/entries.ts"
import { isCommitted, type TransactionLogs } from "../transactions/logs.ts"
import type { TransactionalState } from "../transactions/state.ts"
import { unload } from "./actions/runtime.ts"
import { type GroupRecord, replayRecord } from "./coordinator/records.ts"
import type { GroupModelState, GroupSetup, OffsetsLog } from "./state.ts"

type WithLogs = GroupModelState & TransactionalState

/** All records of `__consumer_offsets` at its leader. */
export const recordsAt = (logs: TransactionLogs, state: Visible<WithLogs>, broker: BrokerId): readonly GroupRecord[] =>
  current(logs.leader(state, broker, offsetsLog)?.entries ?? []).map(
    (entry) => entry?.content as unknown as GroupRecord,
  )

/** The group coordinator can use the same logs as transactions: replicas, or one log for each partition. */
export const createOffsetsLog = (logs: TransactionLogs): OffsetsLog => ({
  brokers: logs.brokers,
  leaderEpoch: (state: Visible<WithLogs>, broker) => logs.leader(state, broker, offsetsLog)?.leaderEpoch ?? null,
  isLatest: (state: Visible<WithLogs>, broker) => logs.isLatest(state, broker, offsetsLog),
  takesWrites: (state: Visible<WithLogs>, broker) => logs.takesWrites(state, broker, offsetsLog),
  isCommitted: (state: Visible<WithLogs>, broker, end) => isCommitted(logs, state, broker, offsetsLog, end - 1),
  load: (state: Visible<WithLogs>, broker) => recordsAt(logs, state, broker).reduce(replayRecord, {}),
  append(draft: Draft<WithLogs>, broker, records) {
    if (records.length > 0) logs.append(draft, broker, offsetsLog, records as unknown as TxnLogContent[])
    return logs.leader(draft, broker, offsetsLog)?.entries.length ?? 0
  },
})

/** Actions that can end a leadership. After each, the coordinators whose leader epoch has ended are unloaded. */
export function withResignations<S extends GroupModelState>(
  setup: GroupSetup,
  actions: readonly Action<S>[],
): Action<S>[] {
  function resign(draft: Draft<GroupModelState>): void {
    for (const broker of setup.log.brokers) {
      const coordinator = draft.groupCoordinators[broker]
      if (coordinator && coordinator.leaderEpoch !== setup.log.leaderEpoch(draft, broker)) unload(setup, draft, broker)
    }
  }
  return actions.map((one) => ({
    ...one,
    effect: inStages<S, unknown>((stages, choice) => {
      stages.change(one.effect, choice)
      stages.change(resign as Action<S>["effect"], null)
    }),
  }))
}
