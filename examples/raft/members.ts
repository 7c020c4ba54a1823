// Who votes, and who only gets the log. Each change of the voters passes through a joint configuration.

export interface Members {
  readonly voters: readonly number[]
  /** The old voters, while the configuration is joint. */
  readonly outgoing?: readonly number[] | undefined
  readonly learners: readonly number[]
}

export const listVoters = ({ voters, outgoing }: Members): readonly number[] =>
  outgoing === undefined ? voters : [...new Set([...voters, ...outgoing])]

export const countChangedVoters = ({ voters, outgoing = voters }: Members): number =>
  voters.filter((id) => !outgoing.includes(id)).length + outgoing.filter((id) => !voters.includes(id)).length

/** A joint configuration needs a majority of both sets. */
export const isQuorum = ({ voters, outgoing = voters }: Members, ids: readonly number[]): boolean =>
  [voters, outgoing].every((set) => 2 * ids.filter((id) => set.includes(id)).length > set.length)

/** Undefined if nothing would change, or no voter would be left. */
export function enterJoint(members: Members, add: readonly number[], remove: readonly number[]): Members | undefined {
  const voters = [...new Set([...members.voters, ...add])].filter((id) => !remove.includes(id))
  if (voters.length === 0 || String(voters) === String(members.voters)) return undefined
  return { voters, outgoing: members.voters, learners: members.learners.filter((id) => !add.includes(id)) }
}

export function addLearner(members: Members, id: number): Members | undefined {
  const { voters, learners } = members
  return voters.includes(id) || learners.includes(id) ? undefined : { voters, learners: [...learners, id] }
}
