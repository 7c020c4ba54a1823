import type { z } from "zod"
import { zooKeeperConfig } from "../../../src/model/zookeeper/config.ts"
import { zooKeeper } from "../../../src/model/zookeeper/model.ts"

type Given = z.input<typeof zooKeeperConfig>

const finer: Given["zookeeper"] = { grain: "server", election: "oracleWithEpoch", newLeaderSteps: "atOnce" }

/** An ensemble without clients at the level `server`. By default it has one server, which the steps below name. */
export const model = (zookeeper: Given["zookeeper"], budgets: Given["budgets"], servers = 1) =>
  zooKeeper(zooKeeperConfig.parse({ servers, clients: 0, zookeeper: { ...finer, ...zookeeper }, budgets }))

export const leader = { leader: 1 }
export const server = { server: 1 }
export const change = (what: string) => ["ProposeNodeChange", { leader: 1, change: what }] as const
export const logged = ["LogTransaction", server] as const
export const applied = ["ApplyCommitted", server] as const
