import { setTimeout as sleep } from "node:timers/promises"
import { History } from "../../src/live/together/history.ts"
import { pick } from "../../src/live/together/random.ts"
import { ZooKeeperClient } from "../../src/live/together/zookeeper/client.ts"
import { work } from "../../src/live/together/zookeeper/workload.ts"
import { type Recording, strike } from "../faults.ts"
import type { ZooKeeperEnsemble } from "../servers/zookeeper-ensemble.ts"
import { waitFor } from "../waiting.ts"

/** Reads a node and all below it, by a new session that has synced. */
async function readAll(client: ZooKeeperClient, path: string): Promise<void> {
  await client.run({ f: "get", path, final: true })
  const answer = await client.run({ f: "children", path, final: true })
  const names = answer.type === "ok" ? (answer.children as readonly string[]) : []
  for (const name of names.toSorted()) await readAll(client, `${path}/${name}`)
}

/** Three clients work below a new node while servers fail. Once all of them are back, everything is read at each server. */
export async function recordZooKeeper(ensemble: ZooKeeperEnsemble, { seed, faults }: Recording): Promise<History> {
  const { servers } = ensemble
  const root = `/history${seed}`
  const history = new History("zookeeper", {}, { release: "zookeeper-3.9.4", seed, faults })
  const admin = new ZooKeeperClient(history, "admin")
  await waitFor("a new node", async () => {
    await admin.connect(pick(servers, seed))
    const answer = await admin.run({ f: "create", path: root, value: "" })
    return answer.type === "ok" || answer.error === "NodeExists"
  })
  await admin.close()

  let isOver = false
  const clients = [1, 2, 3].map((id) => new ZooKeeperClient(history, id))
  const working = clients.map((client, index) =>
    work(client, { seed: seed * 10 + index, name: `${index + 1}`, servers, root, isOver: () => isOver }),
  )
  await sleep(1000)
  for (const fault of faults) {
    await ensemble.ready()
    await strike(ensemble, fault, history)
  }
  isOver = true
  await Promise.all(working)
  await ensemble.ready()
  for (const client of clients) {
    if (!client.isConnected) await client.connect(pick(servers, seed))
    await client.close()
  }

  for (const server of servers) {
    const reader = new ZooKeeperClient(history, `final-${server.id}`)
    await waitFor(`a session at server ${server.id}`, async () => {
      await reader.connect(server)
      return reader.isConnected
    })
    await reader.run({ f: "sync", path: root })
    await readAll(reader, root)
    await reader.close()
  }
  return history
}
