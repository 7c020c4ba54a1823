import type { ServerRelease } from "../../../real-servers/releases.ts"
import { formatSeconds } from "../../core/events.ts"
import { timeoutSecondsMax } from "../../core/injector.ts"
import type { RealBackend } from "../../core/real.ts"
import { optionError } from "../../options/conflicts.ts"
import { chooseRealSettings } from "../real/settings.ts"
import type { LockSetup } from "../resolved.ts"
import type { LockRun } from "../run/run-plan.ts"

const defaultRelease = "zookeeper-3.9.4"
/** An isolation lasts about two session timeouts. */
const isolationSessionMsMin = 3000

const isSupported = (release: string): release is ServerRelease => /^zookeeper-3\.([6-9]|\d\d)\.\d+$/.test(release)

export const realZooKeeper: RealBackend<LockSetup, LockRun> = {
  chooseServers(setup) {
    const { release: given = defaultRelease } = setup
    const release = /^\d/.test(given) ? `zookeeper-${given}` : given
    if (!isSupported(release))
      throw optionError("release", `expected ZooKeeper 3.6 or later, such as ${defaultRelease}, found ${given}`)
    return { release, count: setup.zookeeper, settings: chooseRealSettings(setup) }
  },
  explainImpossible({ limits }, plan) {
    const seconds = limits?.session
    if (!seconds) return undefined
    if (1000 * seconds < isolationSessionMsMin && plan.some(({ kind }) => kind === "isolate-server"))
      return `isolate-server would end before the servers notice it. Pass --set minSessionTimeout=${isolationSessionMsMin} or more`
    if (seconds <= timeoutSecondsMax || !plan.some(({ kind }) => kind === "expire-session")) return undefined
    return `expire-session would wait for a session timeout of ${formatSeconds(seconds)}. Pass --set maxSessionTimeout=${1000 * timeoutSecondsMax} or less`
  },
}
