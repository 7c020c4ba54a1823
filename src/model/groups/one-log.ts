import type { Draft } from "immer"
import { current } from "../../engine/draft/index.ts"
import { type Action, action, type Visible } from "../../engine/model.ts"
import { upTo } from "../up-to.ts"
import { unload } from "./actions/runtime.ts"
import { type GroupRecord, type GroupsById, replayRecord } from "./coordinator/records.ts"
import { noteCommitted } from "./history.ts"
import type { GroupModelState, GroupSetup, OffsetsLog, OffsetsStorage } from "./state.ts"

/**
 * `__consumer_offsets` as the log of whichever broker leads, which always has the number 0. `committed` is the result
 * of replaying the committed records, and `tail` has the others. Offsets count from the high watermark, so an `end` of
 * 0 is committed, and each commit lowers the `end` that the coordinator's waiting decisions need.
 */
export interface OnOneLog extends GroupModelState {
  readonly offsetsLog: { readonly committed: GroupsById; readonly tail: readonly GroupRecord[] }
}

export const oneOffsetsLog: OffsetsLog = {
  brokers: [0],
  leaderEpoch: () => 0,
  isLatest: () => true,
  takesWrites: () => true,
  isCommitted: (_state, _broker, end) => end === 0,
  load: ({ offsetsLog }: Visible<OnOneLog>) =>
    current(offsetsLog.tail).reduce(replayRecord, current(offsetsLog.committed)),
  append({ offsetsLog }: Draft<OnOneLog>, _broker, records) {
    offsetsLog.tail.push(...(records as Draft<GroupRecord>[]))
    return offsetsLog.tail.length
  },
}

/** The part of the model that keeps the log with `grain: log`. */
export const oneLogStorage = (setup: GroupSetup): OffsetsStorage => ({
  initial: { offsetsLog: { committed: {}, tail: [] } },
  components: { offsetsLog: "each" },
  actions: [
    action<OnOneLog>("ReplicateGroupRecord", {
      kind: "protocol",
      cites: ["groups.grain"],
      guard: ({ offsetsLog }) => offsetsLog.tail.length > 0,
      effect(draft) {
        const { offsetsLog } = draft
        const coordinator = draft.groupCoordinators[0]
        const [first, ...rest] = current(offsetsLog.tail)
        Object.assign(offsetsLog, {
          committed: replayRecord(current(offsetsLog.committed), first as GroupRecord),
          tail: rest,
        })
        noteCommitted(draft, first as GroupRecord)
        if (coordinator)
          coordinator.waiting = current(coordinator.waiting).map((one) => ({ ...one, end: Math.max(0, one.end - 1) }))
      },
    }),
    action<OnOneLog, { readonly lost: number }>("MoveGroupCoordinator", {
      kind: "fault",
      spends: "coordinatorChanges",
      cites: ["groups.load"],
      choices: ({ offsetsLog }) => [0, ...upTo(offsetsLog.tail.length)].map((lost) => ({ lost })),
      guard: ({ offsetsLog }, { lost }) => lost <= offsetsLog.tail.length,
      effect(draft, { lost }) {
        draft.offsetsLog.tail.length -= lost
        unload(setup, draft, 0)
      },
    }),
  ] as Action<GroupModelState>[],
})
