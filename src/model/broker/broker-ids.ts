import * as z from "zod"
import { upTo } from "../up-to.ts"
import type { BrokerId } from "./ids.ts"

/** Kafka keeps the id of a broker in 32 bits, with a sign. */
const brokerIdMax = 2 ** 31 - 1

/** The key `kafka.brokerIds`. */
export const brokerIdsConfig = z
  .array(z.int().min(0).max(brokerIdMax))
  .min(1)
  .refine((ids) => new Set(ids).size === ids.length, "expected each id once")
  .optional()
  .describe(
    "The ids of the brokers (broker.id, node.id), such as [0, 1, 2]. Default: 1, 2, … The list has one id for each of `brokers`, in any order, and the smallest is the first broker. The ids of all `spareBrokers` may follow. Otherwise those get the ids after the largest.",
  )

/** The keys under `kafka` that say which brokers there are. */
export interface BrokerCounts {
  readonly brokers: number
  readonly spareBrokers: number
  readonly brokerIds?: readonly BrokerId[] | undefined
}

/** The ids of the brokers that exist at the start, and of those that can be added. Both lists are in ascending order. */
export function listBrokerIds({ brokers, spareBrokers, brokerIds = upTo(brokers) }: BrokerCounts): {
  readonly initial: readonly BrokerId[]
  readonly spare: readonly BrokerId[]
} {
  const initial = sortIds(brokerIds.slice(0, brokers))
  const largest = Math.max(...initial)
  const spare =
    brokerIds.length > brokers ? sortIds(brokerIds.slice(brokers)) : upTo(spareBrokers).map((step) => largest + step)
  return { initial, spare }
}

/** The initial and the spare brokers in one list. It is in ascending order, although a spare broker can have the smallest id. */
export function listAllBrokerIds(kafka: BrokerCounts): readonly BrokerId[] {
  const { initial, spare } = listBrokerIds(kafka)
  return sortIds([...initial, ...spare])
}

/** Why `brokerIds` does not fit the number of brokers. Undefined if it does. */
export function findBrokerIdsError(kafka: BrokerCounts): string | undefined {
  const { brokers, spareBrokers, brokerIds } = kafka
  if (brokerIds === undefined || brokerIds.length === brokers + spareBrokers) return undefined
  if (brokerIds.length !== brokers) {
    const withSpares = spareBrokers === 0 ? "" : `, or ${brokers + spareBrokers} with kafka.spareBrokers`
    return `expected as many ids as kafka.brokers, which is ${brokers}${withSpares}, found ${brokerIds.length}`
  }
  return listBrokerIds(kafka).spare.some((id) => id > brokerIdMax)
    ? `expected the ids of the spare brokers too, because no id can be above ${brokerIdMax}`
    : undefined
}

const sortIds = (ids: readonly BrokerId[]): readonly BrokerId[] => ids.toSorted((a, b) => a - b)
