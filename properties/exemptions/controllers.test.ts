import { expect, test } from "vitest"
import { followSteps } from "../../src/engine/walk.ts"
import { checkPropertyAt } from "../../src/formats/trace/judge.ts"
import { buildRun } from "../../test/helpers/model/quorum-runs.ts"
import { controllersDoNotFail } from "../kraft/quorum/roles.ts"
import { controllerExemptions } from "./controllers.ts"

const exempted = controllerExemptions.staticVoterDiskLosses?.(controllersDoNotFail)

/** Whether the last step violates the property, and whether it does so with the exemption. */
function violates(text: string) {
  const { model, steps } = buildRun({
    kraft: { grain: "voters", spareControllers: 0, voterIdentity: "number" },
    steps: text,
  })
  const [before, after] = followSteps(model, steps).states.slice(-2)
  return [controllersDoNotFail, exempted].map(
    (property) => checkPropertyAt(property as never, after as object, before, steps.at(-1)) !== null,
  )
}

test("a lost disk exempts only the exception that it causes", () => {
  const losesDisk = (id: number) => `CrashController ${id}, RestartControllerWithoutDisk ${id}`
  const elects = (id: number, by: number) => `TimeOutEarly ${id}, RequestVote ${id} ${by}, RequestVote ${id} ${by}`
  expect(violates(`${elects(1, 2)}, AnnounceLeader 1 2, ${losesDisk(1)}, TimeOutEarly 1, RequestVote 1 2`)).toEqual([
    true,
    false,
  ])
  const defeated = `TimeOutEarly 2, RequestVote 2 3, ${elects(3, 1)}, AnnounceLeader 3 2, FetchMetadataLog 2`
  const restarts = "CrashController 2, RestartController 2"
  expect(violates(`${defeated}, ${losesDisk(3)}, ${restarts}, RequestVote 2 1`)).toEqual([true, true])
})
