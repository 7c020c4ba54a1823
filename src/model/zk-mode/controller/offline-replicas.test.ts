import { expect, test } from "vitest"
import { adminDriver } from "../../../../test/helpers/clusters/admin.ts"
import { storedState } from "../../../../test/helpers/clusters/cluster.ts"

const drivers = [adminDriver(), adminDriver({ removesReplicasOneByOne: true })]

test.each([
  ["the leader fails", [2, 3], [{ kill: 2 }], 3, [1, 1]],
  ["the leader fails and is the controller", [1, 3], [{ kill: 1 }], 3, [1, 2]],
  ["the controller fails while the last member of the ISR is dead", [4], [{ kill: 4 }, { kill: 1 }], null, [1, 2]],
  ["a reassignment removes two followers", [2, 3, 4], [{ is: "reassign", replicas: [2] }], 2, [2, 3]],
] as const)("one write or one for each replica give the same leader when %s", (_, replicas, events, leader, epochs) => {
  const states = drivers.map(({ perform, created }) => storedState(perform(created(replicas), ...events), "orders-0"))
  expect(states).toMatchObject(epochs.map((leaderEpoch) => ({ leader, leaderEpoch })))
})
