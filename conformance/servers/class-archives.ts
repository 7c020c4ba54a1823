import { execFileSync } from "node:child_process"
import { existsSync } from "node:fs"
import { join } from "node:path"
import { ensureJars } from "../../tools/real-servers/jars.ts"
import { javaProgram } from "../../tools/real-servers/java.ts"
import { classArchive } from "../../tools/real-servers/kafka-cluster.ts"
import type { KafkaRelease } from "../../tools/real-servers/releases.ts"
import { testServer } from "../../tools/test/test-server.ts"
import { startHealthyKafka } from "../live/healthy-kafka.ts"

/** The tests start many servers. So Java first archives the classes that one of them loads (class data sharing). */
export async function archiveClasses(release: KafkaRelease): Promise<void> {
  const { folder } = await ensureJars(release)
  const list = join(folder, "classes.txt")
  const archive = join(folder, classArchive)
  if (existsSync(archive)) return
  const plan = { controllers: [1], javaOptions: [`-XX:DumpLoadedClassList=${list}`] }
  const cluster = await startHealthyKafka(release, 1, {}, plan)
  await testServer(cluster.url, { features: ["transactions", "classic-groups"], runs: 2, timeout: 60 })
  await cluster.processes.stop("1").finally(() => cluster.close())
  const files = [`-XX:SharedClassListFile=${list}`, `-XX:SharedArchiveFile=${archive}`]
  execFileSync(javaProgram(), ["-Xshare:dump", ...files, "-cp", join(folder, "*")], { stdio: "ignore" })
}

/** Vitest calls this before the release tests, which use both releases. */
export async function setup(): Promise<void> {
  await archiveClasses("kafka-4.4.0")
  await archiveClasses("kafka-3.9.1")
}
