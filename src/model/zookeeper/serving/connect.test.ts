import { produce } from "immer"
import { expect, test } from "vitest"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { connect } from "../client/connection.ts"
import { zooKeeperConfig } from "../config.ts"
import { zooKeeper } from "../model.ts"
import type { ZooKeeperState } from "../state.ts"

test.each([{ grain: "atomic" }, { grain: "server", election: "oracleWithEpoch" }])(
  "a server ignores the connect request of a client that has seen a later zxid: $grain",
  (zookeeper) => {
    const model = zooKeeper(zooKeeperConfig.parse({ clients: 1, zookeeper }))
    const { initial } = model
    function served(ahead: number): ZooKeeperState {
      const asked = produce(initial, (draft) => {
        const lastZxidSeen = (initial.servers[1]?.lastProcessed ?? 0) + ahead
        Object.assign(draft.zkClients.client1 ?? {}, { lastZxidSeen })
        connect(draft, "client1", 1)
      })
      return run(model, asked, ["ServeRequest", { client: "client1", server: 1 }])
    }
    const ensembleOf = ({ servers, peers }: ZooKeeperState) => ({ servers, peers })
    expect(ensembleOf(served(0))).not.toEqual(ensembleOf(initial))
    expect(ensembleOf(served(1))).toEqual(ensembleOf(initial))
  },
)
