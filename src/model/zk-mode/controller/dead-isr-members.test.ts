import { expect, test } from "vitest"
import {
  clusterOf,
  controllerOf,
  isOf,
  runUntil,
  storedState,
  threeReplicas,
} from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"

/** Versions in which any follower that has caught up can join the ISR, and fetches carry no leader epoch. */
const before = { truncation: "highWatermark", ineligibleReplicas: "accepted" }

test.each(["zooKeeper", "alterPartition"])(
  "a follower without a session that joins the ISR stays in it, and the controller learns of it later (%s)",
  (isrChange) => {
    const model = clusterOf(threeReplicas({ ...before, isrChange }), { sessionExpiries: 1 })
    const leader = storedState(model.initial, "orders-0")?.leader
    const others = [1, 2, 3].filter((broker) => broker !== leader && broker !== controllerOf(model.initial))
    const [follower = 0] = others
    const expired = run(model, model.initial, ["ExpireSession", { client: `broker${follower}` }])
    const unaware = { hold: isOf(follower, "ConnectToZooKeeper", "DisconnectFromZooKeeper") }
    const removed = runUntil(model, expired, {
      ...unaware,
      until: (state) => storedState(state, "orders-0")?.isr.includes(follower) === false,
    })
    const rest = runUntil(model, removed, unaware)
    expect(rest.controllers[controllerOf(rest)]?.live[follower]).toBeUndefined()
    expect(storedState(rest, "orders-0")?.isr.toSorted()).toEqual([1, 2, 3])
    const back = runUntil(model, rest)
    expect(back.controllers[controllerOf(back)]).toMatchObject({
      leftAlone: [],
      live: { [follower]: expect.anything() },
    })
    expect(clusterHeals.broken(back)).toBeNull()
  },
)
