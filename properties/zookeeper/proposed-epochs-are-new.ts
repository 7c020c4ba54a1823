import { alwaysNext } from "../../src/engine/property.ts"
import type { ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { proposedEpoch } from "./situations.ts"

/** A learner cannot accept an epoch a second time, so the leader would wait in vain. */
export const proposedEpochsAreNew = alwaysNext<ZooKeeperState>({
  name: "proposed-epochs-are-new",
  exercisedBy: proposedEpoch,
  says: "A leader proposes a later epoch than any that its connected learners have accepted",
  cites: ["zookeeper.epoch-number", "zookeeper.epoch-promise"],
  broken: (before, after) => {
    if (before.peers === after.peers) return null
    for (const [id, { proposedEpoch, learners }] of Object.entries(after.peers)) {
      if (proposedEpoch === null || before.peers[Number(id)]?.proposedEpoch !== null) continue
      const refusing = Object.entries(learners).find(([, { acceptedEpoch }]) => acceptedEpoch >= proposedEpoch)
      if (refusing !== undefined) return { leader: Number(id), epoch: proposedEpoch, learner: Number(refusing[0]) }
    }
    return null
  },
})
