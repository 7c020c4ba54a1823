import { expect, test } from "vitest"
import { withVoters } from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"

test("the only voter does not resign because nobody fetches from it, except under evenAlone (KAFKA-16144)", () => {
  const resigns = (kraft: object) => {
    const model = withVoters({}, { controllers: 1, ...kraft }, "cold")
    return canRun(model, model.initial, "ResignWithoutMajority", { voter: 1 })
  }
  expect([resigns({}), resigns({ checkQuorum: "evenAlone" })]).toEqual([false, true])
})

test("a leader that removes itself and loses the only other voter resigns only under checked", () => {
  const resigns = (lastOtherVoter: string) => {
    const kraft = { grain: "voters", controllers: 2, spareControllers: 0, lastOtherVoter }
    const model = withVoters({ voterChanges: 1, controllerCrashes: 1 }, kraft)
    const alone = run(model, model.initial, ["RemoveVoter", { voter: 1 }], ["CrashController", { voter: 2 }])
    return canRun(model, alone, "ResignWithoutMajority", { voter: 1 })
  }
  expect([resigns("unchecked"), resigns("checked")]).toEqual([false, true])
})
