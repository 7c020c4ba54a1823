import { expect, test } from "vitest"
import { administered } from "../../../../test/drivers/kraft-admin.ts"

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
