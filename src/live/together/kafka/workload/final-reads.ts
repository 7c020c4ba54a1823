import { waitFor } from "../../waiting.ts"
import type { Partition } from "../calls/call.ts"
import { fetchFrom, produce } from "../calls/logs.ts"
import { Consumer, latestCommitted } from "../consumer.ts"
import type { Router } from "../router.ts"
import type { Layout } from "./index.ts"

const final = true

/** Once a leader has acknowledged one more record, it shows all records before it. */
function readToEnd(router: Router, partition: Partition) {
  const { client } = router
  return router.atLeader(partition, async (leader) => {
    const last = await client.record(leader, produce(partition, client.newValues(1)))
    if (last.type !== "ok") return last
    const all = await client.record(leader, fetchFrom(partition, 0, { isolation: "read_uncommitted", final }))
    if (all.type !== "ok") return all
    return client.record(leader, fetchFrom(partition, 0, { isolation: "read_committed", final }))
  })
}

/** Reads every partition to its end, by fetches and by polls, and then the offsets of every group. */
export async function readEverything(router: Router, { partitions, groups }: Layout): Promise<void> {
  for (const partition of partitions)
    await waitFor(`the end of ${partition}`, async () => (await readToEnd(router, partition)).type === "ok")

  const consumer = new Consumer(router, "read_committed")
  await consumer.assign(partitions)
  await waitFor("a poll that brings nothing", async () => {
    const answer = await consumer.poll(200, { final })
    return answer.type === "ok" && Object.keys(answer.polled).length === 0
  })

  for (const group of Object.values(groups))
    for (const partition of partitions) {
      const isRead = async () => (await latestCommitted(router, group, partition, { final })).type === "ok"
      await waitFor(`the offset of ${group}`, isRead)
    }
}
