import type { Setup } from "../options/setup.ts"
import { faultRunOf } from "../report/evidence.ts"
import { withLogFolder } from "../run/log.ts"
import type { ChaosReport, FaultRun } from "../types.ts"
import { calibrate, checkTestable } from "./calibrate.ts"
import { hasPassed, Player } from "./player.ts"
import { Search } from "./search.ts"

/** Logs stay unless the check passes. */
const withPlayer = <Result extends Pick<FaultRun, "verdict">>(
  { logs, onProgress }: Setup,
  check: (player: Player) => Promise<Result>,
): Promise<Result> =>
  withLogFolder(logs, async (folder) => {
    const player = new Player(folder, onProgress)
    const result = await check(player)
    if (result.verdict === "passed") player.dropLogs()
    return result
  })

/** The baseline says which outputs are due, in place of the properties that expect one for each input. */
const withOwnProperties = (setup: Setup): Setup =>
  setup.expect === "baseline"
    ? {
        ...setup,
        properties: setup.properties.filter((one) => one !== "at-least-once" && one !== "only-what-was-sent"),
      }
    : setup

export const searchFaults = (setup: Setup): Promise<ChaosReport> =>
  withPlayer(setup, async (player) => new Search(await calibrate(withOwnProperties(setup), player), player).run())

/** Whether only runs without faults can tell what is due, and where. */
const needsCalibration = ({ expect, load, results, output, beforeRun }: Setup): boolean =>
  expect === "baseline" ||
  load !== undefined ||
  (results !== undefined && (output.length > 0 || beforeRun === undefined))

export const playPlan = (given: Setup): Promise<FaultRun> =>
  withPlayer(given, async (player) => {
    const { setup, runs } = needsCalibration(given)
      ? await calibrate(withOwnProperties(given), player, true)
      : { setup: given, runs: [] }
    const played = runs.find((run) => !hasPassed(run)) ?? (await player.play(setup, { plan: given.plan ?? [] }))
    if (played.fired.length === 0) checkTestable(played)
    return faultRunOf(played)
  })
