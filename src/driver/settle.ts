// Lets a driven model run its protocol steps until none is left, as a real cluster does after a fault or a request.

import { runFairly } from "../engine/healing.ts"
import type { EnabledStep, Model } from "../engine/index.ts"
import { type DataPlane, withExpiredMetadata } from "../model/broker/index.ts"
import type { ClusterDriver, DriverState } from "./driver.ts"

/** Which steps `settle` may take, and when it stops. */
export interface SettleOptions<S = DataPlane> {
  readonly until?: (state: S) => boolean
  /** Whether consumers read. Off by default, because a cluster settles faster without them. */
  readonly reads?: boolean
  /** Whether everything that is down comes back. */
  readonly heals?: boolean
  /** Whether the controller has time for the elections that it holds every five minutes. */
  readonly elects?: boolean
  /** Actions that wait. */
  readonly without?: readonly string[]
  /** Single steps that wait. */
  readonly waits?: (step: EnabledStep<S>, state: S) => boolean
  /** Ends a run in which a request is rejected again and again. */
  readonly stepsMax?: number
}

/** More steps than any cluster that can be described needs to come to rest. */
const settlingStepsMax = 20_000

/**
 * A consumer that gets nothing asks one broker after another forever. Where it gets something, that takes a few steps.
 */
const readingStepsMax = 100

/** What only an active controller does. Without a quorum there is none. */
const needsQuorum = [
  "CommitMetadata",
  "ExpireLostSession",
  "HandleAlterPartition",
  "ElectPeriodically",
  "RebalanceLeader",
]

/** The cluster continues on its own along one fair schedule, until it is at rest. */
export function settle<S extends object>(
  driver: { readonly model: Model<S> },
  driverState: DriverState<S>,
  options: SettleOptions<S> = {},
): DriverState<S> {
  const { until, reads = false, heals = false, elects = false, without = [], waits } = options
  const { stepsMax = reads ? readingStepsMax : settlingStepsMax } = options
  const { state: from, trail: before, hasQuorum, lagging } = driverState
  const waiting = [...without, ...(reads ? [] : ["Consume"]), ...(hasQuorum ? [] : needsQuorum)]
  // Actions of the kind `healing` are repairs, such as a restart. The periodic election is one of them, so `elects` allows only that.
  const repairs = (name: string): boolean => heals || (elects && name === "ElectPeriodically")
  const actions = driver.model.actions.filter(
    ({ name, kind }) => (kind === "protocol" || (kind === "healing" && repairs(name))) && !waiting.includes(name),
  )
  const lags = ({ action, choice }: EnabledStep<S>): boolean =>
    action === "HandleFetch" && lagging.includes((choice as { readonly follower: number }).follower)
  const mayRun = (step: EnabledStep<S>, now: S): boolean => !lags(step) && waits?.(step, now) !== true
  const { state, steps } = runFairly(actions, from, stepsMax, { mayRun, ...(until && { until }) })
  return { ...driverState, state, trail: { from, steps, before } }
}

/**
 * Settles after brokers have come back. It also lets the slow timers fire: the controller holds its periodic elections,
 * so that a broker with a new disk may lead, and clients refresh their metadata.
 */
export function settleWithClients(driver: ClusterDriver, driverState: DriverState): DriverState {
  const rest = settle(driver, driverState, { elects: true })
  const state = withExpiredMetadata(rest.state)
  return state === rest.state ? rest : settle(driver, { ...rest, state })
}
