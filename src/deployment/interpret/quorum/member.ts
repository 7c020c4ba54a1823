// The types that the checks of ZooKeeper and KRaft quorums share: a member, its list of voters, and an error.

import type { ConfiguredProcess, InputLocation } from "../../files/setting.ts"

/** One entry in a list of voters. */
export interface VoterEntry extends InputLocation {
  readonly id: number
  /** `localhost` stands for loopback and wildcard addresses. */
  readonly host: string
  readonly ports: readonly string[]
}

/** A reason why a server cannot take part in its quorum. */
export interface QuorumConfigError {
  readonly place: InputLocation
  readonly says: string
  /** False if something outside the input, such as DNS or a script, can make it work. */
  readonly isCertain: boolean
  /** What to do, if the list of voters is not the cause. */
  readonly remedy?: string
}

/** One running process of ZooKeeper or Kafka, with its own view of the quorum. */
export interface QuorumMember {
  readonly process: ConfiguredProcess
  /** Undefined if the files do not show it. */
  readonly id: number | undefined
  readonly entries: readonly VoterEntry[]
  /** The ports at which it listens for the quorum. Empty if they are not known. */
  readonly ports: readonly string[]
  /** What is wrong with its own configuration. */
  readonly configError: QuorumConfigError | undefined
}

export const newCertainError = (place: InputLocation, says: string): QuorumConfigError => ({
  place,
  says,
  isCertain: true,
})

export const newSuspectedError = (place: InputLocation, says: string, remedy?: string): QuorumConfigError => ({
  place,
  says,
  isCertain: false,
  ...(remedy && { remedy }),
})

/** A server that listens at such an address is reachable only from its own machine or container. */
export const isLoopback = (address: string): boolean => /^(localhost|127\.[\d.]+|\[::1\]):/i.test(address)

/** Whether a process has a loopback interface that the other one does not share. */
export const isApart = (one: ConfiguredProcess, other?: ConfiguredProcess): boolean =>
  one.network !== undefined && one.network.stack !== (other?.network?.stack ?? "host")
