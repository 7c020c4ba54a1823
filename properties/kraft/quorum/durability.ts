import { afterHealing, alwaysNext } from "../../../src/engine/index.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { committedVersion } from "../../../src/model/kraft/metadata-log.ts"
import { isSameVersion, lastVersionOf, logOf, voterIn } from "../../../src/model/kraft/quorum/voters.ts"
import type { VersionedMetadata } from "../../../src/model/kraft/state.ts"
import { restartOrElection } from "./situations.ts"

const listControllers = ({ quorum }: KraftCluster): readonly number[] => Object.keys(quorum).map(Number)

/** Whether half of the voters of a version, or more, have lost the disks with which it lists them. A static voter has no directory id. */
function lacksMajority(
  state: KraftCluster,
  { voters = listControllers(state), directories }: VersionedMetadata,
): boolean {
  const hasLostDisk = (id: number): boolean =>
    voterIn(state, id).directory !== directories?.[id] || lastVersionOf(state, id).offset < 0
  return voters.length > 0 && 2 * voters.filter(hasLostDisk).length >= voters.length
}

/** Whether the committed voters, or those of a change that is under way, have no majority left. */
export function hasLostMajority(state: KraftCluster): boolean {
  const committed = committedVersion(state)
  const later = listControllers(state)
    .map((id) => lastVersionOf(state, id))
    .filter(({ offset }) => offset > committed.offset)
  return listControllers(state).length > 0 && [committed, ...later].some((version) => lacksMajority(state, version))
}

/** `committed-metadata-stays` waits for the next leader, and there may never be one. */
export const committedMetadataIsDurable = alwaysNext<KraftCluster>({
  name: "committed-metadata-is-durable",
  exercisedBy: restartOrElection,
  says: "Some controller has the committed metadata, also while nobody leads, unless half of the voters or more have lost their disks",
  cites: ["kraft.quorum-commit", "kraft.quorum-flush", "kraft.directory-ids"],
  broken(before, after) {
    // The only voter commits a new record in the step of its restart, so the one before counts too, unless it is forgotten.
    const isKept = ({ offset }: VersionedMetadata): boolean => offset >= (after.metadataLog.versions[0]?.offset ?? 0)
    const lost = [before, after].map(committedVersion).find((version) => isKept(version) && isLost(after, version))
    return lost === undefined ? null : { offset: lost.offset }
  },
})

function isLost(state: KraftCluster, committed: VersionedMetadata): boolean {
  const hasCopy = (id: number): boolean => logOf(state, id).some((version) => isSameVersion(version, committed))
  return !listControllers(state).some(hasCopy) && !lacksMajority(state, committed)
}

/** `cluster-heals` checks the same, but leaves it to a scenario to exempt a lost majority. */
export const majoritiesElectALeader = afterHealing<KraftCluster>({
  name: "majorities-elect-a-leader",
  says: "Once faults stop, the quorum has a leader, unless half of the voters or more have lost their disks",
  cites: ["kraft.vote", "kraft.pre-vote", "kraft.observer-pre-vote"],
  broken: (state) =>
    state.controller.voter === null && !hasLostMajority(state) ? { what: "no active controller" } : null,
})
