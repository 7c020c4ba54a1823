import { execFileSync } from "node:child_process"
import { join } from "node:path"
import { ServerProcesses } from "../../tools/real-servers/server-processes.ts"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"

/** A private Postgres on a free loopback port, in which the user `postgres` needs no password. */
export async function startPostgres(): Promise<{ readonly address: string; close(): Promise<void> }> {
  const programs = execFileSync("pg_config", ["--bindir"], { encoding: "utf8" }).trim()
  const servers = new ServerProcesses()
  const data = join(servers.folder, "data")
  const [port] = await servers.ports(1)

  // Postgres refuses to run as root.
  const isRoot = process.getuid?.() === 0
  const asOwner = isRoot ? ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"] : []
  const command = (name: string, ...args: string[]): string[] => [...asOwner, join(programs, name), "-D", data, ...args]

  await servers.starting(async () => {
    if (isRoot) execFileSync("chown", ["postgres", servers.folder])
    const { isOk } = await servers.run("initdb", command("initdb", "-U", "postgres", "--no-sync", "--no-locale"), "env")
    if (!isOk) throw new Error("initdb failed.")
    servers.start("postgres", command("postgres", "-h", "127.0.0.1", "-p", `${port}`, "-k", "", "-F"), "env")
    await waitFor("Postgres", () => servers.log("postgres").includes("ready to accept connections"), startupPolling)
  })
  // A killed Postgres would leave its shared memory behind.
  return { address: `127.0.0.1:${port}`, close: () => servers.stop("postgres").then(() => servers.close()) }
}
