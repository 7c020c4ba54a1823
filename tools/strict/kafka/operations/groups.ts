// The group requests that the strict oracle can ask for, and the fields of their responses. They are independent of API
// versions, and one may stand for several real requests. The client in tools/test/kafka sends them.

import type { RequestingMember } from "./offsets.ts"

/** A member of a classic group, as it joins. */
export interface JoiningMember {
  readonly name: string
  readonly instance?: string | undefined
  readonly protocols: readonly string[]
  /** The member's metadata for a protocol is the name of that protocol, followed by this text. */
  readonly note: string
  /** Milliseconds for which a rebalance waits for this member. By default, longer than a run takes. */
  readonly rebalanceTimeout?: number | undefined
}

/** The first member of every classic group. It is always the same, so that the client can open groups ahead of time. */
export const firstMember: JoiningMember = { name: "m1", protocols: ["range", "roundrobin"], note: "v0" }

export const metadataOf = ({ note }: JoiningMember, protocol: string): string => `${protocol} ${note}`

/** The responses to the members that joined together. Each list holds the different values among them. */
export interface JoinRound {
  readonly generations?: readonly number[]
  /** Absent unless the members are in one generation. */
  readonly leaders?: readonly string[]
  /** This and `metadata` are absent unless the members agree on one of them as the leader. */
  readonly protocols?: readonly string[]
  /** The metadata that the leader got, by member. */
  readonly metadata?: { readonly [member: string]: string }
  /** A heartbeat of the other members was refused, so they joined too. Absent if there are no others. */
  readonly othersAlerted?: boolean
  /** The first response was MEMBER_ID_REQUIRED. Absent unless a new dynamic member joins in a version that has this error. */
  readonly idRequired?: boolean
}

/** A member of a group of KIP-848, and the partitions of the run's topic that it owns. */
export interface ConsumerAssignment {
  readonly name: string
  readonly epoch: number
  readonly partitions: readonly number[]
}

interface InGroup {
  readonly group: string
}

/** Requests of the members of classic groups, and about them. */
export interface ClassicOperations {
  /** The first member joins a new group. */
  readonly openGroup: { readonly request: InGroup; readonly answer: JoinRound }
  /** A member joins. The others send heartbeats in their `generation`, and join when one is refused, as clients do. */
  readonly joinGroup: {
    readonly request: InGroup & {
      readonly member: JoiningMember
      readonly others: readonly JoiningMember[]
      readonly generation: number
    }
    readonly answer: JoinRound
  }
  /** The members send their requests in this order. None waits for the response to an earlier one. */
  readonly syncGroup: {
    readonly request: InGroup & {
      readonly protocol: string
      readonly members: readonly (RequestingMember & {
        readonly assigns?: { readonly [member: string]: string } | undefined
      })[]
    }
    readonly answer: { readonly assignments: { readonly [member: string]: string } }
  }
  readonly heartbeat: { readonly request: InGroup & { readonly member: RequestingMember }; readonly answer: object }
  readonly leaveGroup: { readonly request: InGroup & { readonly member: RequestingMember }; readonly answer: object }
  readonly describeGroup: {
    readonly request: InGroup
    readonly answer: {
      readonly state: string
      readonly members: readonly string[]
      readonly assignments: { readonly [member: string]: string }
    }
  }
  /** Asks every broker. */
  readonly listGroups: {
    readonly request: InGroup
    readonly answer: { readonly isListed: boolean; readonly states?: readonly string[] }
  }
}

/** Requests of the members of KIP-848 groups, and about them. */
export interface ConsumerOperations {
  /** One heartbeat of each consumer, in this order. Epoch 0 joins, and -1 leaves. The response says what each must own now. */
  readonly consumerHeartbeats: {
    readonly request: InGroup & { readonly consumers: readonly ConsumerAssignment[] }
    readonly answer: { readonly consumers: readonly ConsumerAssignment[] }
  }
  readonly describeConsumers: {
    readonly request: InGroup
    readonly answer: { readonly consumers: readonly ConsumerAssignment[] }
  }
}
