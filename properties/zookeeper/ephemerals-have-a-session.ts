import { always } from "../../src/engine/property.ts"
import type { ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { ephemeralNode } from "./situations.ts"

/** This holds for each server's tree separately, because a session and its nodes end in one transaction. */
export const ephemeralsHaveASession = always<ZooKeeperState>({
  name: "ephemerals-have-a-session",
  exercisedBy: ephemeralNode,
  says: "On every server, an ephemeral node exists only as long as its session",
  cites: ["zookeeper.ephemeral", "zookeeper.close-session", "zookeeper.session-expiry"],
  broken: ({ servers }) => {
    for (const [id, { tree }] of Object.entries(servers)) {
      const { nodes, sessions } = tree
      for (const path in nodes) {
        const session = nodes[path]?.ephemeralOwner ?? null
        if (session !== null && sessions[session] === undefined) return { server: Number(id), path, session }
      }
    }
    return null
  },
})
