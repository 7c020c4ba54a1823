import type { PartitionName, TopicName } from "../broker/ids.ts"
import type { Subscription } from "./assignors.ts"
import { type GroupMetadata, type MemberIdentity, partitionsIn } from "./coordinator/group.ts"
import type { ConsumerCodec } from "./coordinator/operation.ts"

const parseList = (text = ""): readonly string[] => (text === "" ? [] : text.split(","))

/**
 * The subscription that a classic member sends in JoinGroup. Real clients send bytes, and the model's send text that a
 * trace can show. `owned` is what the member has now. `claims` is what it asks a sticky assignor to keep, and
 * `generation` is the generation of those claims, which decides between rival claims. `joinedGeneration` is the
 * member's current generation. No assignor reads it, but the coordinator notices that the metadata has changed.
 */
export const encodeMetadata = (
  topics: readonly TopicName[],
  owned: readonly PartitionName[],
  claims: readonly PartitionName[],
  generation: number,
  joinedGeneration = generation,
): string =>
  `${topics}|${owned}|${claims}|${generation}${joinedGeneration === generation ? "" : `|${joinedGeneration}`}`

export function readMetadata(
  text: string,
): Subscription & { readonly claims: readonly PartitionName[]; readonly generation: number } {
  const [topics, owned, claims, generation] = text.split("|")
  return {
    topics: parseList(topics),
    owned: parseList(owned),
    claims: parseList(claims),
    generation: Number(generation),
  }
}

export const textCodec = {
  subscriptionOf: readMetadata,
  partitionsOf: parseList,
  assignmentOf: (partitions) => partitions.join(),
} satisfies ConsumerCodec

/** Each member with the partitions that the coordinator counts as its own. */
export const listHolders = (
  group: GroupMetadata | null | undefined,
): readonly (MemberIdentity & { readonly epoch: number; readonly held: readonly PartitionName[] })[] =>
  group?.type === "classic"
    ? group.members.map(({ memberId, instanceId, assignment }) => ({
        memberId,
        instanceId,
        epoch: group.generation,
        held: parseList(assignment),
      }))
    : (group?.members ?? []).map(({ memberId, instanceId, epoch, assigned, revoking }) => ({
        memberId,
        instanceId,
        epoch,
        held: partitionsIn({ ...assigned, ...revoking }),
      }))
