import type { EnsembleOptions } from "../../../serve/index.ts"
import type { LockSetup } from "../resolved.ts"

/** Whether the user decides which session timeouts the servers grant. */
export const hasOwnTimeouts = ({ set = {} }: LockSetup): boolean =>
  Object.keys(set).some((name) => /tickTime|SessionTimeout/.test(name))

/**
 * The settings of a run's ensemble. The first run has ZooKeeper's default bounds for session timeouts, and later runs
 * the bound that calibration has chosen. A short tick makes sessions expire on time.
 */
export function chooseSettings(setup: LockSetup): EnsembleOptions["set"] {
  const maxSessionTimeout = Math.round(1000 * (setup.limits?.session ?? 40))
  return hasOwnTimeouts(setup) ? setup.set : { tickTime: 500, minSessionTimeout: 4000, maxSessionTimeout, ...setup.set }
}
