import { always, alwaysForEach } from "../../../src/engine/index.ts"
import { serverIn, type ZabServerId, type ZabState } from "../../../src/model/published/zab/index.ts"
import type { IdPair } from "../pairs.ts"
import { unorderedPairsOf } from "./delivered.ts"
import { establishedLeader } from "./situations.ts"

/** Whether a server leads and has determined the history of its epoch. */
function isEstablished(state: ZabState, server: ZabServerId): boolean {
  const { state: role, zabState } = serverIn(state, server)
  return role === "LEADING" && (zabState === "SYNCHRONIZATION" || zabState === "BROADCAST")
}

/** Compares leaders at the same time. */
export const leadership1 = alwaysForEach<ZabState, IdPair>({
  name: "Leadership1",
  exercisedBy: establishedLeader,
  says: "Two established leaders are never in the same epoch",
  cites: ["published.zab-leadership-1"],
  each: unorderedPairsOf,
  broken(state, { one, other }) {
    if (!isEstablished(state, one) || !isEstablished(state, other)) return null
    const epoch = serverIn(state, one).currentEpoch
    return epoch === serverIn(state, other).currentEpoch ? { epoch, leaders: [one, other] } : null
  },
})

/** Compares leaders at any time. */
export const leadership2 = always<ZabState>({
  name: "Leadership2",
  exercisedBy: establishedLeader,
  says: "No epoch ever has more than one established leader",
  cites: ["published.zab-leadership-2"],
  broken({ epochLeader }) {
    const [epoch, leaders] = Object.entries(epochLeader).find(([key, some]) => Number(key) > 0 && some.length > 1) ?? []
    return epoch === undefined ? null : { epoch: Number(epoch), leaders }
  },
})
