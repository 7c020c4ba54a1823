import { brokerProcess } from "../../model/broker/names.ts"
import { append, newestVersion } from "../../model/kraft/metadata-log.ts"
import { controllerProcess } from "../../model/kraft/names.ts"
import type { Metadata } from "../../model/kraft/state.ts"
import { arriving } from "../../model/network/channels.ts"
import type { OpenCluster } from "../../model/open/cluster.ts"
import { type Outcome, runRounds } from "./rounds.ts"
import { attempt, type Steps } from "./steps.ts"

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

/** Takes the steps among the controllers, and those between the active one and the brokers. */
export class Control {
  readonly #open: OpenCluster
  readonly #brokerSteps: readonly ((typeof brokerSteps)[number] | "ExpireLostSession")[]
  readonly #afterStep: () => void

  /** `afterStep` hears of each step that may have begun or ended a leadership. */
  constructor(open: OpenCluster, fencesAtOnce: boolean, afterStep: () => void) {
    this.#open = open
    this.#brokerSteps = fencesAtOnce ? ["ExpireLostSession", ...brokerSteps] : brokerSteps
    this.#afterStep = afterStep
  }

  /** Whether a leader's request for another ISR can arrive. */
  get hasRequests(): boolean {
    const { state, kraft } = this.#open
    return (
      kraft.isActive(state) &&
      kraft.kafka.brokers.some((broker) =>
        arriving(state.controllerChannels, state.links, brokerProcess(broker), controllerProcess),
      )
    )
  }

  take<Name extends keyof Steps>(name: Name, choice: Steps[Name]): boolean {
    if (!attempt(this.#open, name, choice)) return false
    this.#seal()
    this.#afterStep()
    return true
  }

  /** The active controller appends a decision. Returns whether the quorum has committed it. */
  commit(decision: Metadata): boolean {
    const { state } = this.#open
    const offset = append(state, decision)
    this.#seal()
    runRounds(
      () => this.#quorumStep(),
      () => state,
    )
    return state.metadataLog.committed >= offset
  }

  settle(): Outcome {
    const { state, kraft } = this.#open
    return runRounds(
      () => this.#quorumStep() || this.#brokerRound(),
      () => state,
      kraft.kafka.partitions.length,
    )
  }

  #brokerRound(): boolean {
    const { brokers, partitions } = this.#open.kraft.kafka
    let hasMoved = false
    // A broker can have a request for each partition, and one commit then serves them all.
    for (const name of this.#brokerSteps)
      for (const broker of brokers)
        for (let left = partitions.length; left >= 0 && this.take(name, { broker, upTo: "newest" }); left -= 1)
          hasMoved = true
    return hasMoved
  }

  #quorumStep(): boolean {
    const open = this.#open
    const { voters } = open
    const hasMoved =
      (["FetchMetadataLog", "CommitAlone", "ResignWithoutMajority", "LeaveEpoch"] as const).some((name) =>
        voters.some((voter) => attempt(open, name, { voter, upTo: "newest" })),
      ) ||
      (["AnnounceLeader", "RequestVote"] as const).some((name) =>
        voters.some((from) => voters.some((to) => to !== from && attempt(open, name, { from, to }))),
      ) ||
      voters.some((voter) => attempt(open, "StandForElection", { voter }))
    if (hasMoved) this.#seal()
    return hasMoved
  }

  /** `current` would copy a version that is not frozen. */
  #seal(): void {
    Object.freeze(Object.freeze(newestVersion(this.#open.state)).metadata)
  }
}
