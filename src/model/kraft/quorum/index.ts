import type { Action } from "../../../engine/model.ts"
import { type Budgets, withFollowUpSteps } from "../../budgets.ts"
import { allLinks } from "../../network/state.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster, MetadataImage } from "../state.ts"
import { announcementActions } from "./announcements.ts"
import { electionActions } from "./elections.ts"
import { deletedSnapshotActions, failedReplayActions } from "./incomplete-metadata.ts"
import { membershipActions } from "./membership.ts"
import { newDiskActions } from "./new-disk.ts"
import { controllerProcessActions } from "./processes.ts"
import { replicationActions } from "./replication.ts"
import { changesStaticVoters, restartWithVoters } from "./static-voters.ts"
import { controllerName, newVoter, type VoterId } from "./voters.ts"

/** Everything that the controllers do among themselves. */
export function votersActions(kraft: Kraft, ids: readonly VoterId[], budgets: Budgets): Action<KraftCluster>[] {
  // Only for `grain: voters`. Either an operator changes a static list of voters, or they are added and removed dynamically.
  // `withFollowUpSteps` leaves out what follows from a deleted snapshot if none can be deleted.
  const ofVoters = () => [
    ...(changesStaticVoters(kraft.rules, budgets) ? [restartWithVoters(kraft, ids)] : membershipActions(kraft, ids)),
    ...newDiskActions(kraft, ids),
    ...failedReplayActions(kraft, ids),
    ...withFollowUpSteps(budgets, deletedSnapshotActions(kraft, ids)),
  ]
  return [
    ...electionActions(kraft, ids),
    ...announcementActions(kraft, ids),
    ...replicationActions(kraft, ids),
    ...controllerProcessActions(kraft, ids),
    ...(kraft.rules.grain === "voters" ? ofVoters() : []),
  ]
}

export const controllerLinks = (ids: readonly VoterId[]): readonly string[] => allLinks(ids.map(controllerName))

/**
 * Controllers that have just been started. The disks of the voters list them all, and those of the `observers` list none.
 * `voters` is undefined with `grain: raft`, where all controllers vote and no log lists them.
 */
export function newQuorum(
  ids: readonly VoterId[],
  metadata: MetadataImage,
  voters: readonly VoterId[] | undefined,
  observers: readonly VoterId[],
): Pick<KraftCluster, "quorum" | "metadataLog" | "controller"> {
  const first = { offset: 0, metadata, epoch: 0, ...(voters !== undefined && { voters }) }
  const voter = newVoter(first)
  const observer = newVoter({ ...first, voters: [] })
  return {
    quorum: Object.fromEntries(ids.map((id) => [id, observers.includes(id) ? observer : voter])),
    metadataLog: { versions: [first], committed: 0 },
    controller: { epoch: 0, sessions: [], stopping: {}, voter: null, isActive: false },
  }
}
