import { always, alwaysForEach } from "../../../src/engine/index.ts"
import {
  type KraftServerId,
  type KraftSpecEntry,
  type KraftState,
  serverIn,
} from "../../../src/model/published/kraft/index.ts"
import { majority } from "../../../src/model/quorum/index.ts"
import type { IdPair } from "../pairs.ts"
import { hasValue, leadersOf, pairsOf, serversOf } from "./servers.ts"
import { committedRecord } from "./situations.ts"

/** A leader may lack a value if some server is in a later epoch: then it has been replaced. */
export const leaderHasAllAckedValues = alwaysForEach<KraftState, string>({
  name: "LeaderHasAllAckedValues",
  exercisedBy: committedRecord,
  says: "A leader in the latest epoch has every value that was acknowledged",
  cites: ["published.kraft-leader-has-all-acked-values"],
  each: ({ acked }) => Object.keys(acked),
  broken(state, value) {
    if (state.acked[value] !== true) return null
    const latest = Math.max(...serversOf(state).map((id) => serverIn(state, id).currentEpoch))
    const leader = leadersOf(state).find((id) => {
      const server = serverIn(state, id)
      return server.currentEpoch === latest && !hasValue(server, value)
    })
    return leader === undefined ? null : { leader, value }
  },
})

export const noLogDivergence = alwaysForEach<KraftState, IdPair>({
  name: "NoLogDivergence",
  exercisedBy: committedRecord,
  says: "Two servers have the same records up to the last one that both know to be committed",
  cites: ["published.kraft-no-log-divergence"],
  each: pairsOf,
  broken(state, { one, other }) {
    const a = serverIn(state, one)
    const b = serverIn(state, other)
    const common = Math.min(a.highWatermark, b.highWatermark)
    const offset = Array.from({ length: common }, (_, index) => index).find(
      (index) => !isSameEntry(a.log[index], b.log[index]),
    )
    return offset === undefined ? null : { servers: [one, other], offset: offset + 1 }
  },
})

/** As published, one such leader is enough. Its last committed record stands for all before it. */
export const committedEntriesReachMajority = always<KraftState>({
  name: "CommittedEntriesReachMajority",
  exercisedBy: committedRecord,
  says: "If any leader has committed records, a majority has all committed records of at least one leader",
  cites: ["published.kraft-committed-entries-reach-majority"],
  broken(state) {
    const leaders = leadersOf(state).filter((id) => serverIn(state, id).highWatermark > 0)
    return leaders.length === 0 || leaders.some((leader) => isReplicated(state, leader)) ? null : { leaders }
  },
})

function isReplicated(state: KraftState, leader: KraftServerId): boolean {
  const { log, highWatermark } = serverIn(state, leader)
  const last = log[highWatermark - 1]
  const having = serversOf(state).filter((id) => isSameEntry(serverIn(state, id).log[highWatermark - 1], last))
  return having.length >= majority(serversOf(state).length)
}

const isSameEntry = (a: KraftSpecEntry | undefined, b: KraftSpecEntry | undefined): boolean =>
  a !== undefined && b !== undefined && a.epoch === b.epoch && a.value === b.value
