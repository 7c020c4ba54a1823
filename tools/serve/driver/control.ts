import { brokerProcess } from "../../../src/model/broker/names.ts"
import type { CombinedNode } from "../../../src/model/kraft/kraft.ts"
import { append, newestVersion } from "../../../src/model/kraft/metadata-log.ts"
import { controllerProcess } from "../../../src/model/kraft/names.ts"
import type { VoterId } from "../../../src/model/kraft/quorum/voters.ts"
import type { MetadataImage } from "../../../src/model/kraft/state.ts"
import { peekMessage } from "../../../src/model/network/channels.ts"
import { toLayered } from "../../../src/model/tables.ts"
import type { ServedModel } from "../model/cluster.ts"
import { runRounds, type SettleOutcome } from "./rounds.ts"
import { type ServedSteps, tryStep } from "./steps.ts"

/** The steps between the active controller and a broker, in the order of the model's schedule. */
const brokerSteps = [
  "RegisterBroker",
  "LearnRegistration",
  "ReadMetadata",
  "SendHeartbeat",
  "AssignReplicasToDirs",
  "StopWithoutController",
  "HandleAlterPartition",
  "HandleAlterPartitionResponse",
] as const

const electionSteps = ["ResignWithoutMajority", "LeaveEpoch", "AbandonPreVote", "StandForElection"] as const

/**
 * A version is the metadata at one offset of the metadata log. This many recent ones are kept, because some older rules
 * look at each version that a broker has missed.
 */
const versionsKept = 50

/**
 * The part of a served cluster's driver that takes the steps of the control plane, in place: elections and commits
 * among the KRaft controllers, and registrations, heartbeats, metadata and ISR changes between them and the brokers.
 */
export class ControlPlaneDriver {
  readonly #cluster: ServedModel
  readonly #brokerSteps: readonly ((typeof brokerSteps)[number] | "ExpireLostSession")[]
  readonly #afterStep: () => void
  #mayElect = true

  /**
   * With `fencesAtOnce`, the controller fences a silent broker without waiting for a timer. `afterStep` is called after
   * each step that may have begun or ended a leadership.
   */
  constructor(cluster: ServedModel, fencesAtOnce: boolean, afterStep: () => void) {
    this.#cluster = cluster
    this.#brokerSteps = fencesAtOnce ? ["ExpireLostSession", ...brokerSteps] : brokerSteps
    this.#afterStep = afterStep
    this.#seal()
  }

  /** Whether a leader's request for another ISR can arrive. */
  get hasRequests(): boolean {
    const { state, kraft } = this.#cluster
    return (
      kraft.isActive(state) &&
      kraft.kafka.brokers.some((broker) =>
        peekMessage(state.controllerChannels, state.links, brokerProcess(broker), controllerProcess),
      )
    )
  }

  /** Only a fault or its repair can start an election. */
  noteFault(): void {
    this.#mayElect = true
  }

  /** Takes a step if it is possible, and returns whether it was. */
  take<Name extends keyof ServedSteps>(name: Name, choice: ServedSteps[Name]): boolean {
    if (!tryStep(this.#cluster, name, choice)) return false
    // When a node that is both broker and controller stops, the quorum may lose its leader.
    if (name.startsWith("Stop")) this.noteFault()
    this.#seal()
    this.#afterStep()
    return true
  }

  /** The active controller appends a decision. Returns whether the quorum has committed it. */
  commit(decision: MetadataImage): boolean {
    const { state } = this.#cluster
    const offset = append(state, decision)
    this.#seal()
    runRounds(
      () => this.#quorumRound(),
      () => state,
    )
    return state.metadataLog.committed >= offset
  }

  settle(): SettleOutcome {
    const { state, kraft } = this.#cluster
    this.#forgetUnreadVersions()
    return runRounds(
      () => this.#quorumRound() || this.#brokerRound() || kraft.nodes.some((node) => this.#stopController(node)),
      () => state,
      kraft.kafka.partitions.length,
    )
  }

  #stopController(node: CombinedNode): boolean {
    const handsOver = (successor: VoterId): boolean => this.take("HandOverQuorum", { ...node, successor })
    return this.#cluster.voters.some(handsOver) || this.take("StopController", node)
  }

  /** Takes the possible steps between the controller and each broker, and returns whether there were any. */
  #brokerRound(): boolean {
    const { brokers, partitions } = this.#cluster.kraft.kafka
    let hasMoved = false
    // A broker can have a request for each partition, and one commit then serves them all.
    for (const name of this.#brokerSteps)
      for (const broker of brokers)
        for (let left = partitions.length; left >= 0; left -= 1) {
          if (!this.take(name, { broker, upTo: "newest" })) break
          hasMoved = true
        }
    return hasMoved
  }

  /**
   * Replicates the metadata log, holds elections after a fault, and returns whether it took a step. Each controller
   * gets its turn. Otherwise one that has lost a pre-vote would stand again before the others miss their leader.
   */
  #quorumRound(): boolean {
    const { voters, state } = this.#cluster
    if (!this.#mayElect && state.metadataLog.committed === newestVersion(state).offset) return false
    let hasMoved = false
    const take = <Name extends keyof ServedSteps>(name: Name, choice: ServedSteps[Name]): void => {
      if (!tryStep(this.#cluster, name, choice)) return
      this.#seal()
      hasMoved = true
    }
    for (const voter of voters)
      take(voters.length === 1 ? "CommitAlone" : "FetchMetadataLog", { voter, upTo: "newest" })
    if (!this.#mayElect) return hasMoved
    for (const name of electionSteps) for (const voter of voters) take(name, { voter })
    for (const name of ["RequestVote", "AnnounceLeader"] as const)
      for (const from of voters) for (const to of voters) if (to !== from) take(name, { from, to })
    this.#mayElect = hasMoved
    return hasMoved
  }

  /**
   * Freezes the newest version of the metadata, and stores its topics and partitions in layers. That makes it cheap to
   * change and to read, because immer's `current` would copy a version that is not frozen.
   */
  #seal(): void {
    const version = this.#cluster.state.metadataLog.versions.at(-1)
    if (version === undefined || Object.isFrozen(version)) return
    const { topics, partitions, ...rest } = version.metadata
    version.metadata = Object.freeze({ ...rest, topics: toLayered(topics), partitions: toLayered(partitions) })
    Object.freeze(version)
  }

  /** A broker that is cut off will read all that it has missed as one change, so the versions in between can go. */
  #forgetUnreadVersions(): void {
    const { metadataLog, followers, quorum } = this.#cluster.state
    if (metadataLog.versions.length <= 2 * versionsKept) return
    const positions = Object.values(followers).map(({ position }) => position)
    for (const log of [metadataLog.versions, ...Object.values(quorum).map((voter) => voter.log)]) {
      const recent = Math.min(metadataLog.committed, log.at(-1)?.offset ?? 0) - versionsKept
      log.splice(0, log.length, ...log.filter(({ offset }) => offset > recent || positions.includes(offset)))
    }
  }
}
