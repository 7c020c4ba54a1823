import { excluding, including } from "../kafka/replica-sets.ts"
import type { Kip966Config } from "./config.ts"
import { type BrokerChange, nextElr } from "./partition-change.ts"
import type { Kip966BrokerId, Kip966State } from "./state.ts"

type Known = Pick<Kip966State, "partition" | "unfenced">

/**
 * What changes when the controller fences a broker. The ISR can become empty. The functions in this file only compute
 * the new ISR, eligible leader replicas (ELR) and unfenced brokers, so that a guard can list the electable leaders
 * before the effect applies the change.
 */
export function planFencing(
  { partition, unfenced }: Known,
  broker: Kip966BrokerId,
  config: Kip966Config,
): BrokerChange {
  const isr = excluding(partition.isr, broker)
  return { isr, elr: nextElr(partition, isr, partition.replicas, config), unfenced: excluding(unfenced, broker) }
}

/** What changes when it unfences one. It does not join the ISR, but it can be elected if it is in the ELR. */
export const planUnfencing = ({ partition: { isr, elr }, unfenced }: Known, broker: Kip966BrokerId): BrokerChange => ({
  isr,
  elr,
  unfenced: including(unfenced, broker),
})

/** What changes when a broker registers after an unclean stop. It may lack committed records. */
export const planUncleanRestart = (
  { partition: { isr, elr }, unfenced }: Known,
  broker: Kip966BrokerId,
): BrokerChange => ({
  isr: excluding(isr, broker),
  elr: excluding(elr, broker),
  unfenced: including(unfenced, broker),
})
