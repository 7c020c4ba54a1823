import { always } from "../../src/engine/property.ts"
import {
  type ClientWriteData,
  sharedPath,
  type ZkServer,
  type ZooKeeperState,
} from "../../src/model/zookeeper/index.ts"
import { secondWrite } from "./situations.ts"

/** The documentation of ZooKeeper calls this sequential consistency. It holds even if the client changes servers. */
export const writesKeepTheirOrder = always<ZooKeeperState>({
  name: "writes-keep-their-order",
  exercisedBy: secondWrite,
  says: "A client's writes are applied in the order sent",
  cites: ["zookeeper.session-order", "zookeeper.session-moved", "zookeeper.zxid", "zookeeper.commit-order"],
  broken: ({ servers }) => {
    for (const [id, server] of Object.entries(servers)) {
      const late = findReorderedWrite(server)
      if (late !== null) return { server: Number(id), ...late }
    }
    return null
  },
})

/** The first write in a server's log that its client had sent before a write that is already there. */
function findReorderedWrite({ log }: ZkServer) {
  const least: Record<string, number> = {}
  for (const { zxid, changes } of log) {
    const written = changes[sharedPath]?.data as ClientWriteData | null | undefined
    if (written == null) continue
    const { by, left } = written
    if (left > (least[by] ?? left)) return { client: by, zxid }
    least[by] = left
  }
  return null
}
