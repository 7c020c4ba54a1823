import { z } from "zod"

/** What a history of ZooKeeper can say in its header. */
export const zooKeeperSettings = z.strictObject({
  /** A leader answers a sync alone, also one that was replaced and has not noticed. So ZooKeeper promises only `leader`. */
  sync: z.enum(["leader", "barrier"]).default("leader").meta({
    description:
      "What a client sees after a sync: all that the answering leader had committed, or all that was acknowledged.",
  }),
  nodes: z.array(z.string().startsWith("/")).optional().meta({
    description: "The nodes that existed at the start. Without it, any node may have existed.",
  }),
})
