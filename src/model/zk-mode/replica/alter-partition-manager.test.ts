import { expect, test } from "vitest"
import {
  clusterOf,
  isOf,
  oneByOne,
  runUntil,
  storedState,
  threeReplicas,
} from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

test.each([
  ["retried", { isr: [1, 2, 3] }, [1, 2, 3]],
  ["reverted", null, [1, 2, 3]],
  ["stuck", { isr: [1, 2, 3] }, [1, 2]],
])("after an unexpected error, a change of the ISR is %s", (alterPartitionError, pending, isr) => {
  const model = clusterOf(threeReplicas({ alterPartitionError }, 0), { brokerCrashes: 1, failedIsrWrites: 1 })
  const pair = { broker: 1, controller: 1 }
  const down = oneByOne(model, model.initial, ["CrashBroker", { broker: 3 }])
  const requested = runUntil(model, run(model, down, ["RestartBroker", { broker: 3 }]), {
    hold: isOf(1, "HandleAlterPartition"),
  })
  const failed = run(model, requested, ["FailIsrWrite", pair], ["HandleAlterPartitionResponse", pair])
  expect(failed.replicas["1/orders-0"]?.leadership?.pending).toEqual(pending)
  expect(storedState(runUntil(model, failed), "orders-0")?.isr).toEqual(isr)
})
