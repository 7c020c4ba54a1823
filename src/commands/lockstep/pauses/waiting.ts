import type { Step } from "../../../engine/index.ts"
import { type BrokerId, brokerProcess } from "../../../model/broker/index.ts"

/** The fields of a choice that can name a broker. */
interface Parties {
  readonly broker?: BrokerId
  readonly controller?: BrokerId
  readonly client?: unknown
  readonly follower?: BrokerId
  readonly leader?: BrokerId
}

/** Without a follower, `leader` is a server of ZooKeeper. */
function concerns({ choice }: Step, id: BrokerId): boolean {
  const { broker, controller, client, follower, leader } = choice as Parties
  return [broker, controller, follower, follower && leader].includes(id) || client === brokerProcess(id)
}

/** Real servers take these steps when a long timer fires. */
export const isTimer = ({ action }: Step): boolean =>
  ["ExpireLostSession", "ShrinkIsr", "StopWithoutController"].includes(action)

/**
 * The steps that wait while brokers are paused. A paused broker sends nothing, and its open requests have ended. While one of them
 * is `held`, which means that it still has its session, the pause is too short for any timer.
 */
export const waitsFor =
  (paused: readonly BrokerId[], held: readonly BrokerId[]) =>
  (step: Step): boolean =>
    paused.some((broker) => concerns(step, broker)) || (held.length > 0 && isTimer(step))

/** A broker that resumes fetches all metadata that it has missed, and applies it as one change. */
export const readsSingleBatch = (step: Step, broker: BrokerId): boolean =>
  step.action === "ReadMetadata" && concerns(step, broker) && (step.choice as { readonly upTo: string }).upTo === "next"
