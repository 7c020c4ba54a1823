import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster, Version } from "../state.ts"
import { freshVoter, type OneVoter, type Voter, type VoterId, voterIn, votersOf } from "./voters.ts"

/** The start of a log without any record. No leader has it, so the first fetch loads a snapshot. */
const emptyLog = (voters: readonly VoterId[]): Version => ({
  offset: -1,
  epoch: 0,
  metadata: { brokers: {}, topics: {}, partitions: {} },
  voters: [...voters],
})

/** A controller loses its log, its epoch and its vote. In a static quorum, its configuration still names the voters. */
export const newDiskActions = ({ rules }: Kraft, ids: readonly VoterId[]): Action<KraftCluster>[] => [
  action<KraftCluster, OneVoter>("RestartControllerWithoutDisk", {
    kind: "fault",
    spends: "controllerDiskLosses",
    cites: ["kraft.directory-ids"],
    choices: ids.map((voter) => ({ voter })),
    guard: (state, { voter }) => !voterIn(state, voter).isUp,
    effect(draft, { voter }) {
      const { directory = 0 } = voterIn(draft, voter)
      const formatted: Voter =
        rules.voterIdentity === "directory"
          ? { ...freshVoter(emptyLog([])), directory: directory + 1 }
          : freshVoter(emptyLog(votersOf(draft, voter)))
      draft.quorum[voter] = formatted as Draft<Voter>
    },
  }),
]
