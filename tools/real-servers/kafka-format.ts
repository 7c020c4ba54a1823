// Formats the storage of a KRaft cluster's servers, and replaces a server's disk with an empty one.

import { randomBytes } from "node:crypto"
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { ClusterPorts, RealClusterPlan } from "./kafka-settings.ts"
import type { ServerProcesses } from "./server-processes.ts"

/** Kafka's tools take an id that begins with a dash for an option. */
function newId(): string {
  return randomBytes(16).toString("base64url").replace(/^-/, "A")
}

/** Formats the disks of a cluster with KRaft, and returns the id of each disk. */
export async function formatDisks(
  { brokers, controllers, hasDynamicQuorum = false, features = {}, scramUsers = [] }: RealClusterPlan,
  processes: ServerProcesses,
  ports: ClusterPorts,
  java: readonly string[],
): Promise<Map<number, string>> {
  // A controller comes first, because only a controller may be formatted with a list of controllers.
  const servers = [...new Set([...controllers, ...brokers])]
  const ids = new Map(servers.map((server) => [server, newId()]))
  const home = (server: number) => processes.home(`${server}`)
  const [first = 0, ...others] = servers

  const levels = Object.entries(features).flatMap(([name, level]) => ["--feature", `${name}=${level}`])
  const voters = controllers.map((id) => `${id}@127.0.0.1:${ports.advertisedController(id)}:${ids.get(id)}`)
  const quorum = hasDynamicQuorum ? ["--initial-controllers", voters.join(",")] : []
  const settings = join(home(first), "server.properties")
  const tool = ["kafka.tools.StorageTool", "format", "--cluster-id", newId(), "--config", settings]
  const users = scramUsers.flatMap((user) => ["--add-scram", user])
  const { isOk } = await processes.run("format", [...java, ...tool, ...levels, ...quorum, ...users])
  if (!isOk) throw new Error("kafka-storage format has failed.")

  // Formatting takes seconds, and its results differ only in `node.id` and `directory.id`. So only the first server is
  // formatted, and the others get copies with these two lines replaced.
  const meta = readFileSync(join(home(first), "data/meta.properties"), "utf8")
  for (const server of servers) {
    if (others.includes(server)) cpSync(join(home(first), "data"), join(home(server), "data"), { recursive: true })
    const own = meta
      .replace(/^node\.id=.*$/m, `node.id=${server}`)
      .replace(/^directory\.id=.*$/m, `directory.id=${ids.get(server)}`)
    processes.write(`${server}/data`, "meta.properties", own)
  }
  return ids
}

/** Leaves in a folder only what a format writes, and returns the new id of the disk. */
export function replaceDisk(data: string): string {
  const formatted = ["meta.properties", "bootstrap.checkpoint"]
  for (const file of readdirSync(data)) if (!formatted.includes(file)) rmSync(join(data, file), { recursive: true })
  const meta = join(data, "meta.properties")
  const id = newId()
  writeFileSync(meta, readFileSync(meta, "utf8").replace(/^directory\.id=.*$/m, `directory.id=${id}`))
  return id
}
