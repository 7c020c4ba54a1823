/**
 * The controller quorum at the coarsest level of detail, `grain: log`. There are no voters, only one metadata log. A
 * commit is one step, and so is a controller failover, which can lose records that were not committed.
 */
import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import { commit, dropResponses, newController } from "../active-controller.ts"
import type { Kraft } from "../kraft.ts"
import { newestVersion } from "../metadata-log.ts"
import type { ActiveController, KraftCluster } from "../state.ts"

/** The quorum commits what the active controller has appended, or replaces the controller. */
export function quorumActions({ kafka, rules }: Kraft): Action<KraftCluster>[] {
  const commitMetadata = action<KraftCluster>("CommitMetadata", {
    kind: "protocol",
    cites: ["kraft.commit"],
    guard: (state) => newestVersion(state).offset > state.metadataLog.committed,
    effect: (draft) => commit(kafka, draft, newestVersion(draft)),
  })

  /** Of the records that are not committed, the next controller has those up to some offset, and commits them. */
  const changeController = action<KraftCluster, { readonly keeps: number }>("ChangeController", {
    kind: "fault",
    spends: "controllerFailovers",
    cites: ["kraft.failover", "kraft.sessions"],
    choices: ({ metadataLog: { versions, committed } }) =>
      versions.filter(({ offset }) => offset >= committed).map(({ offset: keeps }) => ({ keeps })),
    guard: (state, { keeps }) => keeps >= state.metadataLog.committed && keeps <= newestVersion(state).offset,
    effect(draft, { keeps }) {
      const { metadataLog } = draft
      metadataLog.versions = metadataLog.versions.filter(({ offset }) => offset <= keeps)
      // Brokers get no response to requests whose records were not committed, and have to send them again.
      dropResponses(draft, keeps)
      const newest = newestVersion(draft)
      draft.controller = {
        ...(newController(kafka, rules, newest.metadata) as Draft<ActiveController>),
        epoch: draft.controller.epoch + 1,
      }
      commit(kafka, draft, newest)
    },
  })

  return [commitMetadata, changeController]
}
