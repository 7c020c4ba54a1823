import { expect, test } from "vitest"
import { combined, compose, kraftNodes } from "../../../test/helpers/survive/operator-files.ts"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { simulate } from "./simulate.ts"

const setupOf = (...roles: string[]) => ({
  cluster: temporaryFile("compose.yaml", compose(kraftNodes(roles, () => ({ KAFKA_DEFAULT_REPLICATION_FACTOR: 3 })))),
})

test("events that would end the quorum of combined nodes are refused, unless they name the controllers too", () => {
  const setup = setupOf(combined, combined, combined)
  expect(() => simulate(setup, ["crash 1", "crash 2", "write"])).toThrow("the real cluster has lost its quorum")
  expect(simulate(setup, ["crash 1", "restart 1", "crash 2", "write"]).result.outcome).toBe("acknowledged")
  const both = [
    ["crash 1", "crash-controller 1"],
    ["crash 2", "crash-controller 2"],
  ] as const
  expect(simulate(setup, [...both, "write"]).result.outcome).not.toBe("acknowledged")
})

test("separate controllers outlive their brokers", () => {
  const setup = setupOf("broker", "broker", "broker", "controller")
  expect(simulate(setup, ["crash 1", "crash 2", "write"]).result.outcome).toBe("acknowledged")
})
