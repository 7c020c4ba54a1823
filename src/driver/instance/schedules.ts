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

/** While some steps wait, a request may be rejected again and again. */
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

/** What can be late in a run that took these steps: each action, each broker, each action at one broker, and each two brokers. */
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
 * Another topic can lock a broker out, and the model of this one cannot know. The controller then fails at the broker's
 * registration, or at the heartbeat that would unfence it.
 */
export const lockOuts = (brokers: readonly BrokerId[]): readonly StepFilter[] =>
  ["RegisterBroker", "SendHeartbeat"].map(
    (action) => (step) => step.action === action && brokers.some((broker) => broker === brokerOf(step)),
  )
