import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../engine/model.ts"
import type { Kraft } from "../kraft.ts"
import { committedVersion, newestVersion } from "../metadata-log.ts"
import type { KraftCluster, VersionedMetadata } from "../state.ts"
import { ownKey } from "./directories.ts"
import { advanceHighWatermark } from "./leadership.ts"
import { areConnected, type KraftQuorumState, type Voter, type VoterChoice, type VoterId, voterIn } from "./voters.ts"

/** Controllers join and leave the voters, one at a time (KIP-853). */
export function membershipActions(kraft: Kraft, ids: readonly VoterId[]): Action<KraftCluster>[] {
  const choices: readonly VoterChoice[] = ids.map((voter) => ({ voter }))

  /** The voters that a change would leave. Undefined where the leader rejects it. */
  const changeTo = (
    name: string,
    cites: readonly string[],
    after: (state: Visible<KraftCluster>, voter: VoterId, voters: readonly VoterId[]) => readonly VoterId[] | undefined,
  ): Action<KraftCluster> =>
    action<KraftCluster, VoterChoice>(name, {
      kind: "workload",
      spends: "voterChanges",
      cites,
      choices,
      guard: (state, { voter }) => canChange(kraft, state) && after(state, voter, votersNow(state)) !== undefined,
      effect(draft, { voter }) {
        const voters = after(draft, voter, votersNow(draft))
        if (voters === undefined) return
        const newest = newestVersion(draft)
        const offset = newest.offset + 1
        const { directory } = voterIn(draft, voter)
        const hasNewDisk = directory !== undefined && voters.includes(voter)
        const listed = hasNewDisk && { directories: { ...newest.directories, [voter]: directory } }
        draft.metadataLog.versions.push({
          ...newest,
          ...listed,
          offset,
          voters: [...voters],
        } as Draft<VersionedMetadata>)
        if (respondsToNewVoterAtCommit(kraft) && voters.includes(voter))
          Object.assign(draft.quorum[voter] as Draft<Voter>, { joining: offset })
        advanceHighWatermark(kraft, draft)
      },
    })

  /** Nobody waits for the end of the removal any more. It can still be committed (ChangeVoterHandlerState). */
  const removalTimesOut = action<KraftCluster>("RemovalTimesOut", {
    kind: "fault",
    spends: "removalTimeouts",
    cites: ["kraft.late-removal"],
    guard: (state) => {
      const { voter = null, hasForgottenRemoval } = state.controller
      return voter !== null && hasForgottenRemoval !== true && !votersNow(state).includes(voter)
    },
    effect(draft) {
      draft.controller.hasForgottenRemoval = true
    },
  })

  return [
    removalTimesOut,
    changeTo("AddVoter", ["kraft.add-voter"], (state, voter, voters) =>
      !voters.includes(voter) && hasCaughtUp(state, voter) ? [...voters, voter].sort((a, b) => a - b) : undefined,
    ),
    changeTo("RemoveVoter", ["kraft.remove-voter"], (_, voter, voters) =>
      voters.includes(voter) && voters.length > 1 ? voters.filter((other) => other !== voter) : undefined,
    ),
  ]
}

const votersNow = (state: Visible<KraftCluster>): readonly VoterId[] => newestVersion(state).voters ?? []

/** There is one change at a time, and the last one must be committed (AddVoterHandler, RemoveVoterHandler). */
const canChange = (kraft: Kraft, state: Visible<KraftCluster>): boolean =>
  kraft.isActive(state) &&
  (overlapsChanges(kraft) || String(committedVersion(state).voters) === String(votersNow(state)))

/** A controller can join once it has fetched what is committed. */
function hasCaughtUp(state: KraftQuorumState, id: VoterId): boolean {
  const { voter } = state.controller
  if (voter == null || !areConnected(state, voter, id)) return false
  return (voterIn(state, voter).ends[ownKey(state, id)] ?? -1) >= state.metadataLog.committed
}

/** Before 4.2 (KAFKA-19400), a new voter fetched nothing until its record was committed, which could need that fetch. */
const respondsToNewVoterAtCommit = ({ rules }: Kraft): boolean => rules.addVoterAnswer === "atCommit"

/** A mutant: after two changes, an old and a new majority need not have a controller in common. */
const overlapsChanges = ({ rules }: Kraft): boolean => rules.voterChange === "atOnce"
