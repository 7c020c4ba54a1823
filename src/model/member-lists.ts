/**
 * Shared by the faults in which an operator restarts a KRaft controller or a ZooKeeper server with another static list
 * of quorum members.
 */
import * as z from "zod"
import { describeKey, type EffectConditions } from "./key-description.ts"

/** The numbers of the members that one process has in its configuration, sorted. */
export type MemberList = readonly number[]

/** The list that an operator rolls out, as a key of a configuration. */
export const newMembersConfig = (largest: number, about: string, conditions: EffectConditions) =>
  z
    .array(z.int().min(1).max(largest))
    .min(1)
    .refine((ids) => new Set(ids).size === ids.length, "expected each member once")
    .optional()
    .meta(describeKey(about, conditions))

/** Every subset, each sorted. `mask` counts through the subsets, and has a bit set for each id that is included. */
export const listSubsets = (ids: readonly number[]): readonly MemberList[] =>
  Array.from({ length: 2 ** ids.length }, (_, mask) => ids.filter((_id, bit) => (mask >> bit) % 2 === 1))

/** Each process with each list that it can restart with: the one that is rolled out, or any. A list must have the process. */
export const listMemberChoices = (
  ids: readonly number[],
  rolledOut: MemberList | undefined,
): readonly (readonly [id: number, members: MemberList])[] =>
  (rolledOut === undefined ? listSubsets(ids) : [rolledOut.toSorted((a, b) => a - b)]).flatMap((members) =>
    members.map((id) => [id, members] as const),
  )

/** The words of a timeline for a restart with the list of a choice. */
export function describeRestartWithMembers(choice: unknown): string {
  const { members } = choice as { readonly members: MemberList }
  return `restarts with ${members.length === 1 ? "itself as the only member" : `the members ${members.join(",")}`}`
}
