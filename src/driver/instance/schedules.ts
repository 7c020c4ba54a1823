// The orders in which the model can take its steps after an event. Beside the fair schedule, there are schedules that
// delay some steps, to match the races of real servers.

import type { EnabledStep } from "../../engine/index.ts"
import type { BrokerId, DataPlane } from "../../model/broker/index.ts"
import { splitWords } from "../../model/schedule.ts"
import type { ClusterDriver, DriverState, StepHistory } from "../driver.ts"
import { settle } from "../settle.ts"
import { controllerIn, type ViewOptions } from "./view.ts"

type Step = EnabledStep<DataPlane>
type StepFilter = (step: Step) => boolean

/** How the model comes to rest. Without `late` and `never`, it is the fair schedule. */
export interface SettleSchedule {
  /** With ZooKeeper: the broker that wins the next race to be the controller. */
  readonly winner: BrokerId | undefined
  /** These steps wait until nothing else can happen. */
  readonly late?: StepFilter
  readonly never?: StepFilter
}

/** The recorder sends its requests itself, so the model's client does nothing, and gets no other request served. */
const clientActions = splitWords(`
  RetryProduce HandleProduceResponse ConnectionTimesOut RequestTimesOut RequestMetadata HandleMetadata
  HandleMetadataResponse HandleConsumerFetch HandleConsumerFetchResponse HandleConsumerListOffsets
  HandleConsumerListOffsetsResponse ValidatePosition HandleConsumerOffsetsForLeaderEpoch
  HandleConsumerOffsetsForLeaderEpochResponse`)

/** The limit on the steps that come before the `late` ones. While those wait, a request may be rejected again and again. */
const earlyStepsMax = 300

const brokerOf = ({ choice }: Step): BrokerId | undefined => {
  const { broker, follower } = choice as { readonly broker?: BrokerId; readonly follower?: BrokerId }
  return broker ?? follower
}

export function settleWithSchedule(
  instance: ClusterDriver & ViewOptions,
  from: DriverState,
  { winner, late, never }: SettleSchedule,
): DriverState {
  // While nobody is the controller, the losers of the race receive nothing from ZooKeeper.
  const losesRace = (step: Step, state: DataPlane): boolean =>
    step.action === "HandleZooKeeper" &&
    winner !== undefined &&
    brokerOf(step) !== winner &&
    controllerIn(instance, state) === undefined
  const waits = (step: Step, state: DataPlane): boolean => never?.(step) === true || losesRace(step, state)
  const waitsLonger = (step: Step, state: DataPlane): boolean => late?.(step) === true || waits(step, state)
  const without = clientActions
  const early = late ? settle(instance, from, { without, waits: waitsLonger, stepsMax: earlyStepsMax }) : from
  return settle(instance, early, { without, waits })
}

/**
 * The sets of steps to try delaying, given the steps of a fair run: those of one action, of one broker, of one action
 * at one broker, and of two brokers.
 */
export function listDelays(trail: StepHistory | null): readonly StepFilter[] {
  const steps = trail?.steps ?? []
  const traits: readonly ((step: Step) => unknown)[] = [
    ({ action }) => action,
    brokerOf,
    (step) => `${step.action} ${brokerOf(step)}`,
  ]
  const singles = traits.flatMap((traitOf) =>
    [...new Set(steps.map(traitOf))].map((trait) => (step: Step) => traitOf(step) === trait),
  )
  const brokers = [...new Set(steps.flatMap((step) => brokerOf(step) ?? []))]
  const pairs = brokers.flatMap((one, at) => brokers.slice(0, at).map((other) => [one, other]))
  return [...singles, ...pairs.map((pair) => (step: Step) => pair.some((one) => one === brokerOf(step)))]
}

/**
 * Filters that keep some brokers out of the cluster, by blocking their registration or the heartbeat that would unfence
 * them. Real Kafka can fail at either because of another topic, which the model of this topic does not have.
 */
export const lockOuts = (brokers: readonly BrokerId[]): readonly StepFilter[] =>
  ["RegisterBroker", "SendHeartbeat"].map(
    (action) => (step) => step.action === action && brokers.some((broker) => broker === brokerOf(step)),
  )
