import { listSubsets } from "../member-lists.ts"
import type { ProcessName } from "../network/state.ts"
import type { Rules } from "../rules.ts"
import { upTo } from "../up-to.ts"
import type { ZooKeeperBehaviour } from "./behaviour/index.ts"
import { readVoterWeights } from "./groups.ts"
import { includesQuorum, mayLead, type VotersById } from "./quorums.ts"

/** What the actions of an ensemble need to know. It does not change during a run. */
export interface EnsembleSetup {
  /** The number of voters. Servers are numbered from 1. */
  readonly servers: number
  readonly clients: readonly ProcessName[]
  readonly behaviour: ZooKeeperBehaviour
  readonly replacedRules?: Rules
  /** Whether each server has a list of members of its own. Then any number of servers can be a quorum. */
  readonly hasOwnLists?: boolean
}

export interface ElectionResult {
  readonly leader: number
  /** The servers that take part, including the leader; sorted. */
  readonly voters: readonly number[]
}

/** Caches the result of `getVoters` for each configuration, for the last requested size. */
const known = new WeakMap<ZooKeeperBehaviour, { readonly size: number; readonly seated: VotersById }>()

/** The group and weight of each voter, by server number. */
export function getVoters({ servers, behaviour }: Pick<EnsembleSetup, "servers" | "behaviour">): VotersById {
  const found = known.get(behaviour)
  if (found?.size === servers) return found.seated
  const voterWeights = readVoterWeights(behaviour)
  const votersById = Object.fromEntries(
    upTo(servers).map((id) => [id, { ...(voterWeights?.[id] && { seat: voterWeights[id] }) }]),
  )
  known.set(behaviour, { size: servers, seated: votersById })
  return votersById
}

/** Every possible leader with every set of voters that can elect it. With own lists or a replaced quorum, the guard decides that. */
export function listElections({
  servers,
  behaviour,
  hasOwnLists,
  replacedRules,
}: EnsembleSetup): readonly ElectionResult[] {
  const isAnySet = hasOwnLists || replacedRules?.zabElectionQuorum !== undefined
  const votersById = getVoters({ servers, behaviour })
  return upTo(servers)
    .filter((leader) => mayLead(votersById, leader))
    .flatMap((leader) =>
      listSubsets(upTo(servers))
        .filter((voters) => voters.includes(leader))
        .filter(
          (voters) => isAnySet || includesQuorum(votersById, behaviour.electionQuorum, (id) => voters.includes(id)),
        )
        .map((voters) => ({ leader, voters })),
    )
}

/** The servers that clients can connect to. Observers exist only with `grain: zab` and `grain: server`. */
export const servingIds = ({ servers, behaviour }: Pick<EnsembleSetup, "servers" | "behaviour">): readonly number[] =>
  upTo(behaviour.grain === "atomic" ? servers : servers + behaviour.observers)

/** Every voter, as a choice of an action. */
export const eachVoter = ({ servers }: EnsembleSetup): readonly { readonly server: number }[] =>
  upTo(servers).map((server) => ({ server }))
