import { expect, test } from "vitest"
import { applyEffect, initialState } from "../../src/engine/index.ts"
import { type ZooKeeperState, zooKeeper, zooKeeperConfig } from "../../src/model/zookeeper/index.ts"
import { epochsArePromisedOnce } from "./discovery.ts"

test("a server without a leader returns to an earlier epoch only by a restart", () => {
  const initial = initialState(zooKeeper(zooKeeperConfig.parse({ zookeeper: { grain: "zab" } })))
  const at = (acceptedEpoch: number, up: boolean, leader: number | null): ZooKeeperState =>
    applyEffect(initial, ({ servers, peers }) => {
      Object.assign(servers[1] ?? {}, { acceptedEpoch, up })
      Object.assign(peers[1] ?? {}, { leader })
    })
  const step = { action: "", choice: null }
  expect(epochsArePromisedOnce.broken(at(2, true, 3), at(1, true, null), step)).toEqual({
    server: 1,
    epoch: 1,
    before: 2,
  })
  expect(epochsArePromisedOnce.broken(at(2, false, 3), at(1, true, null), step)).toBeNull()
})
