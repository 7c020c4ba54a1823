import { waitFor } from "../../tools/real-servers/waiting.ts"
import { ZooKeeperEnsemble } from "../../tools/real-servers/zookeeper-ensemble.ts"
import { addressOf } from "../../tools/real-servers/zookeeper-server.ts"
import { pick } from "../../tools/test/concurrent/random.ts"
import type { RequestVector } from "../../tools/vectors/vector.ts"
import { HistoryRecorder } from "../../tools/wire/recorder/history.ts"
import { ZooKeeperClient } from "../../tools/wire/recorder/zookeeper.ts"
import type { ZooKeeperWireOperation } from "../../tools/wire/zookeeper/operations.ts"
import type { VectorTarget } from "../vector-target.ts"

const root = "/vectors"

/** Paths of vectors are below a root, since a real tree has nodes of its own. */
function below(path: unknown): string {
  return path === undefined || path === "/" ? root : `${root}${path}`
}

function toOperation({ process: _, allowed: __, ...request }: RequestVector): ZooKeeperWireOperation {
  const parts = request.operations as readonly { readonly path: string }[] | undefined
  if (parts !== undefined)
    return {
      ...request,
      operations: parts.map((part) => ({ ...part, path: below(part.path) })),
    } as unknown as ZooKeeperWireOperation
  return { ...request, path: below(request.path) } as unknown as ZooKeeperWireOperation
}

/** Three ZooKeeper servers, with sessions that move on when their server restarts. */
export async function startZooKeeperTarget(): Promise<VectorTarget> {
  const ensemble = await ZooKeeperEnsemble.start()
  const history = new HistoryRecorder("zookeeper", {})
  const clients = [0, 1].map(
    (process) => new ZooKeeperClient(history, process, { forms: { create2: true, getChildren2: true }, hidden: [] }),
  )
  const ensureConnected = async (client: ZooKeeperClient, at: number): Promise<ZooKeeperClient> => {
    for (let server = at; !client.isConnected; server += 1)
      await client.connect({ address: addressOf(pick(ensemble.servers, server)) })
    return client
  }
  await (await ensureConnected(clients[0] as ZooKeeperClient, 0)).run({ f: "create", path: root, value: "" })
  return {
    async send(vector) {
      const client = await ensureConnected(clients[vector.process] as ZooKeeperClient, vector.process)
      const response = await client.run(toOperation(vector))
      const stat = "stat" in response ? (response.stat as { readonly version: number }) : undefined
      return { ...(stat && { version: stat.version }), ...response }
    },
    async restart(role) {
      const server = await waitFor(`a ${role}`, () => ensemble.serverWith(role))
      await ensemble.processes.stop(server)
      ensemble.restart(server)
      await ensemble.ready()
    },
    close: () => ensemble.close(),
  }
}
