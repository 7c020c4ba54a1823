import { expect, test } from "vitest"
import { runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { administered } from "../../../../test/helpers/clusters/kraft-admin.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { newestVersion } from "../metadata-log.ts"

const withNewDisk = (kraft: object) =>
  administered([2], {}, { kraft })
    .does("Produce", { client: 1, partition: "orders-0", acks: "all" })
    .kill(2)
    .does("RestartBrokerWithoutDisk", { broker: 2 })

test("a broker with a new disk does not lead before the next election", () => {
  const back = withNewDisk({})
  expect(back.partition()?.leader).toBeNull()
  expect(back.ask({ is: "elect-preferred" }).partition()?.leader).toBe(2)
  expect(back.does("ElectPeriodically", { partition: "orders-0" }).partition()?.leader).toBe(2)
  expect(back.kill(1).does("RestartBroker", { broker: 1 }).partition()?.leader).toBe(2)
})

test("under untracked, it leads at once", () => {
  expect(withNewDisk({ replicaDirectories: "untracked" }).partition()?.leader).toBe(2)
})

test("a failover that loses the registration does not make the new disk look like the old one", () => {
  const model = threeReplicas({ records: 1, brokerCrashes: 1, lostDisks: 1, controllerFailovers: 1 })
  const produced = run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }])
  const down = runUntil(model, run(model, runUntil(model, produced), ["CrashBroker", { broker: 2 }]))
  const register = ["RegisterBroker", { broker: 2 }] as const
  const failover = ["ChangeController", { keeps: down.metadataLog.committed }] as const
  const back = run(model, down, ["RestartBrokerWithoutDisk", { broker: 2 }], register, failover, register)
  expect(newestVersion(back).metadata.brokers[2]?.onOldDisk).toEqual({ "orders-0": 1 })
})
