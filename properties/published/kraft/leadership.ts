import { alwaysForEach } from "../../../src/engine/index.ts"
import { type KraftServerId, type KraftState, serverIn } from "../../../src/model/published/kraft/index.ts"
import type { IdPair } from "../pairs.ts"
import { pairsOf, serversOf } from "./servers.ts"
import { electedLeader, roleChange } from "./situations.ts"

/** Compares which leaders the servers know. These need not lead any more. */
export const neverTwoLeadersInSameEpoch = alwaysForEach<KraftState, IdPair>({
  name: "NeverTwoLeadersInSameEpoch",
  exercisedBy: electedLeader,
  says: "Two servers in the same epoch never know different leaders",
  cites: ["published.kraft-never-two-leaders"],
  each: pairsOf,
  broken(state, { one, other }) {
    const a = serverIn(state, one)
    const b = serverIn(state, other)
    if (a.leader === null || b.leader === null || a.leader === b.leader || a.currentEpoch !== b.currentEpoch)
      return null
    return { epoch: a.currentEpoch, leaders: [a.leader, b.leader] }
  },
})

export const noIllegalState = alwaysForEach<KraftState, KraftServerId>({
  name: "NoIllegalState",
  exercisedBy: roleChange,
  says: "No server attempts an illegal role transition",
  cites: ["published.kraft-no-illegal-state", "published.kraft-transitions"],
  each: serversOf,
  broken: (state, server) => (serverIn(state, server).state === "IllegalState" ? { server } : null),
})
