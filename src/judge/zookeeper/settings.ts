import { z } from "zod"

/** What a history of ZooKeeper can say in its header. */
export const zooKeeperSettings = z.strictObject({
  /**
   * What a client sees after a sync. A leader answers it alone, also one that was replaced and has not noticed. So ZooKeeper
   * promises no more than `leader`: all that the answering leader has committed, which zxids tell. With `barrier`, it is all
   * that had happened before.
   */
  sync: z.enum(["leader", "barrier"]).default("leader"),
  /** The nodes that existed when the history began. Without this, any node may have existed. */
  nodes: z.array(z.string().startsWith("/")).optional(),
})
