import { alwaysNext } from "../../src/engine/index.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { metadataIn, paths } from "../../src/model/zk-mode/index.ts"
import { authoritativeTree } from "../../src/model/zookeeper/index.ts"
import { controlledShutdown } from "./situations.ts"

const stoppingIn = ({ controllers }: ClusterState, epoch: number): readonly number[] | undefined =>
  Object.values(controllers).find((controller) => controller?.epoch === epoch)?.shuttingDown

/**
 * A planned shutdown needs this: a broker that has given up its leaderships must not be needed again (KIP-841). Before
 * 2.7 leaders wrote the ISR themselves, and did not know which brokers were shutting down.
 */
export const stoppingBrokersStayOutOfIsrs = alwaysNext<ClusterState>({
  name: "stopping-brokers-stay-out-of-isrs",
  exercisedBy: controlledShutdown,
  says: "No broker joins an ISR while the last elected controller is shutting it down",
  cites: ["kafka.controlled-shutdown", "kafka.isr-eligibility"],
  broken(before, after) {
    if (before.servers === after.servers) return null
    const old = authoritativeTree(before)
    const now = authoritativeTree(after)
    if (old === now) return null
    const epoch = Number(now.nodes[paths.controllerEpoch]?.data)
    // With `prompt`, one step can end a shutdown and then let the restarted broker join.
    const stopping = stoppingIn(before, epoch)?.filter((each) => stoppingIn(after, epoch)?.includes(each) !== false)
    if (!stopping || stopping.length === 0) return null
    for (const { partition, topicId, isr } of metadataIn(now).partitions) {
      const was = metadataIn(old).partitions.find((each) => each.partition === partition && each.topicId === topicId)
      const broker = stopping.find((each) => isr.includes(each) && was?.isr.includes(each) === false)
      if (broker !== undefined) return { partition, broker, isr, before: was?.isr }
    }
    return null
  },
})
