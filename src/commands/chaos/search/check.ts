import { hasPassed } from "../core/outcome.ts"
import { withPlayer } from "../core/player.ts"
import type { Setup } from "../options/setup.ts"
import { faultRunOf } from "../report/evidence.ts"
import { play } from "../run/play.ts"
import type { ChaosReport, FaultRun } from "../types.ts"
import { calibrate, checkTestable } from "./calibrate.ts"
import { KafkaSearch } from "./search.ts"

/** The baseline says which outputs are due, in place of the properties that expect one for each input. */
const withOwnProperties = (setup: Setup): Setup =>
  setup.expect === "baseline"
    ? {
        ...setup,
        properties: setup.properties.filter((one) => one !== "at-least-once" && one !== "only-what-was-sent"),
      }
    : setup

export const searchFaults = (setup: Setup): Promise<ChaosReport> =>
  withPlayer(play, setup, async (player) =>
    new KafkaSearch(await calibrate(withOwnProperties(setup), player), player).run(),
  )

/** Whether only runs without faults can tell what is due, and where. */
const needsCalibration = ({ expect, load, results, output, beforeRun }: Setup): boolean =>
  expect === "baseline" ||
  load !== undefined ||
  (results !== undefined && (output.length > 0 || beforeRun === undefined))

export const playPlan = (given: Setup): Promise<FaultRun> =>
  withPlayer(play, given, async (player) => {
    const { setup, runs } = needsCalibration(given)
      ? await calibrate(withOwnProperties(given), player, true)
      : { setup: given, runs: [] }
    const played = runs.find((run) => !hasPassed(run)) ?? (await player.play(setup, { plan: given.plan ?? [] }))
    if (played.fired.length === 0) checkTestable(played)
    return faultRunOf(played)
  })
