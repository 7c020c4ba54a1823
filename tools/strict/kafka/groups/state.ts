import type { ConsumerAssignment, JoiningMember } from "../operations/groups.ts"
import type { StrictCommittedOffset } from "../operations/offsets.ts"
import type { StrictPartition } from "../state.ts"

export interface StrictClassicGroup {
  readonly name: string
  /** `joined`: the members have their generation, and wait for the leader's assignments. */
  phase: "joined" | "stable" | "rebalancing"
  generation: number
  leader: string
  protocol: string
  members: readonly JoiningMember[]
  assignments: { readonly [member: string]: string }
}

/** A group of KIP-848. */
export interface StrictConsumerGroup {
  readonly name: string
  /** The first partition of the topic that it reads. A topic that is created again has another one. */
  readonly reads: StrictPartition
  /** Each member with the epoch and the partitions of its last response. */
  members: readonly ConsumerAssignment[]
  /** The partitions that each member reported in its last heartbeat. The response may have asked it to revoke some. */
  readonly held: Map<string, readonly number[]>
  /** The highest epoch so far. */
  epoch: number
  /** The epoch that all members must reach, because a member came or went. */
  due: number
}

/** The groups of a run. The model gives up a group with members when it can no longer tell its state, and opens a new one. */
export interface StrictGroups {
  /**
   * By group and partition. `of` is the partition's object at the time of the commit, which is another one after the topic is
   * created again.
   */
  readonly offsets: Map<string, Map<number, StrictCommittedOffset & { readonly of: StrictPartition | undefined }>>
  classic?: StrictClassicGroup | undefined
  consumers?: StrictConsumerGroup | undefined
  /** The run has waited for a new assignment of KIP-848, which takes Kafka up to a second. */
  hasWaited: boolean
  /** The last number of a name, by its letter. */
  readonly numbers: { g: number; m: number; v: number }
}

/** The groups g1 and g2 never have members, and each classic group begins with m1. */
export const newGroups = (): StrictGroups => ({ offsets: new Map(), hasWaited: false, numbers: { g: 2, m: 1, v: 0 } })

/** A name that the run has not used: of a group, of a member, or of a version of some metadata. */
export function newName({ numbers }: StrictGroups, letter: keyof StrictGroups["numbers"]): string {
  numbers[letter] += 1
  return `${letter}${numbers[letter]}`
}

/** Counts in a circle, so that any number picks an item. */
export const pick = <Item>(items: readonly Item[], index: number): Item | undefined => items[index % items.length]
