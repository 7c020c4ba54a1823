import { listSubsets } from "../member-lists.ts"
import type { ProcessName } from "../network/state.ts"
import type { Rules } from "../rules.ts"
import type { ZooKeeperBehaviour } from "./behaviour/index.ts"
import { seatsOf } from "./groups.ts"
import { areEnough, mayLead, type Seated } from "./quorums.ts"

/** What the actions of an ensemble need to know. It does not change during a run. */
export interface Ensemble {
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

/** The seats by configuration, for the last requested size. */
const known = new WeakMap<ZooKeeperBehaviour, { readonly size: number; readonly seated: Seated }>()

/** The group and weight of each voter, by server number. */
export function seatedIn({ servers, behaviour }: Pick<Ensemble, "servers" | "behaviour">): Seated {
  const found = known.get(behaviour)
  if (found?.size === servers) return found.seated
  const seats = seatsOf(behaviour)
  const seated = Object.fromEntries(serverIds(servers).map((id) => [id, { ...(seats?.[id] && { seat: seats[id] }) }]))
  known.set(behaviour, { size: servers, seated })
  return seated
}

/** Every possible leader with every set of voters that can elect it. With own lists or a replaced quorum, the guard decides that. */
export function elections({ servers, behaviour, hasOwnLists, replacedRules }: Ensemble): readonly ElectionResult[] {
  const isAnySet = hasOwnLists || replacedRules?.zabElectionQuorum !== undefined
  const seated = seatedIn({ servers, behaviour })
  return serverIds(servers)
    .filter((leader) => mayLead(seated, leader))
    .flatMap((leader) =>
      listSubsets(serverIds(servers))
        .filter((voters) => voters.includes(leader))
        .filter((voters) => isAnySet || areEnough(seated, behaviour.electionQuorum, (id) => voters.includes(id)))
        .map((voters) => ({ leader, voters })),
    )
}

/** The servers that clients can connect to. Observers exist only with `grain: zab` and `grain: server`. */
export const servingIds = ({ servers, behaviour }: Pick<Ensemble, "servers" | "behaviour">): readonly number[] =>
  serverIds(behaviour.grain === "atomic" ? servers : servers + behaviour.observers)

export const serverIds = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i + 1)

/** Every voter, as a choice of an action. */
export const eachServer = ({ servers }: Ensemble): readonly { readonly server: number }[] =>
  serverIds(servers).map((server) => ({ server }))
