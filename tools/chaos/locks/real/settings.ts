import { formatList } from "../../../../src/support/text.ts"
import { optionError } from "../../options/conflicts.ts"
import type { RealServers } from "../../types.ts"
import { chooseSettings } from "../ensemble/settings.ts"
import type { LockSetup } from "../resolved.ts"

/* The settings of the real ZooKeeper servers for `--real`. */

/** A real leader cannot be told to check for empty containers. So it checks often enough to do so in each outage. */
export const containerCheckMs = 500
/** How long servers wait for each other: enough for a busy machine, and less than an isolation lasts. */
const peerTimeoutsMs = { init: 25_000, sync: 5000 }
const defaultTickMs = 2000
/** ZooKeeper ignores these in zoo.cfg. */
export const systemProperties = ["znode.container.checkIntervalMs", "jute.maxbuffer"]
/**
 * The settings that `--set` may pass on. Any other could name the addresses or the folders of the user's own ensemble.
 */
const settableNames = ["tickTime", "minSessionTimeout", "maxSessionTimeout", "maxClientCnxns", ...systemProperties]

export function chooseRealSettings(setup: LockSetup): RealServers["settings"] {
  const settings = {
    tickTime: defaultTickMs,
    maxClientCnxns: 0,
    "znode.container.checkIntervalMs": containerCheckMs,
    ...chooseSettings(setup),
  }
  const unknown = Object.keys(settings).filter((name) => !settableNames.includes(name))
  if (unknown.length > 0)
    throw optionError(
      "set",
      `real servers take only ${formatList(settableNames)}. Rename or leave out ${formatList(unknown)}`,
    )
  return {
    // These two are ZooKeeper's defaults.
    minSessionTimeout: 2 * settings.tickTime,
    maxSessionTimeout: 20 * settings.tickTime,
    ...settings,
    initLimit: Math.ceil(peerTimeoutsMs.init / settings.tickTime),
    syncLimit: Math.ceil(peerTimeoutsMs.sync / settings.tickTime),
    // A slow disk must not stall the application. A killed process loses no write, even without fsync.
    forceSync: "no",
    "4lw.commands.whitelist": "ruok,srvr,stat,mntr,isro,conf,envi",
  }
}
