/** A JVM that makes one call into real code for each request. It starts with the first one. */

import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { delimiter, join } from "node:path"
import { compileJava, exampleFolder, listJavaFiles } from "../../examples/kafka-raft/build.ts"
import { jdkProgram } from "../../examples/kafka-raft/tools.ts"
import { AdapterProgram } from "../../src/adapters/connect/program.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { ensureJars } from "../../tools/real-servers/jars.ts"
import type { Facts } from "./runner.ts"

interface JvmSetup {
  /** The folder beside this file whose Java is compiled. */
  readonly part: string
  /** It gets a temporary folder as its argument. */
  readonly mainClass: string
  readonly releases: readonly Parameters<typeof ensureJars>[0][]
  readonly options: readonly string[]
  readonly showsLog: boolean
}

const sharedWithQuorum = ["JsonLines", "ManualClock", "NodeFailure", "AdapterFault"].map((name) =>
  join(exampleFolder, `src/main/java/org/apache/kafka/raft/${name}.java`),
)

export class Jvm {
  readonly #setup: JvmSetup
  #started: Promise<{ readonly program: AdapterProgram; readonly folder: string }> | undefined

  constructor(setup: JvmSetup) {
    this.#setup = setup
  }

  async send(op: string, fields: Facts): Promise<unknown> {
    this.#started ??= start(this.#setup)
    return (await this.#started).program.send(op, fields)
  }

  async close(): Promise<void> {
    if (this.#started === undefined) return
    const { program, folder } = await this.#started
    await program.close()
    rmSync(folder, { recursive: true, force: true })
  }
}

/** For the classes of a broker of Kafka 4. `KAFKA_LOG=info` prints Kafka's own log. */
export function createKafkaJvm(part: string, mainClass: string, release: JvmSetup["releases"][number]): Jvm {
  const { KAFKA_LOG } = process.env
  return new Jvm({
    part,
    mainClass,
    releases: [release],
    options: [
      // Faults are told apart by their messages, which the JVM would drop in hot code.
      "-XX:-OmitStackTraceInFastThrow",
      "-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory",
      `-Dorg.apache.logging.log4j.simplelog.level=${KAFKA_LOG ?? "off"}`,
    ],
    showsLog: KAFKA_LOG !== undefined,
  })
}

async function start({
  part,
  mainClass,
  releases,
  options,
  showsLog,
}: JvmSetup): Promise<{ program: AdapterProgram; folder: string }> {
  const jarFolders: string[] = []
  for (const release of releases) jarFolders.push((await ensureJars(release)).folder)
  const sources = [...listJavaFiles(join(packageRoot, "conformance/steps", part, "java")), ...sharedWithQuorum]
  const classpath = [compileJava(sources, ...jarFolders), ...jarFolders.map((jars) => join(jars, "*"))].join(delimiter)
  const folder = mkdtempSync(join(tmpdir(), `quorate-${part}-`))
  const command = [
    jdkProgram("java"),
    `@${join(exampleFolder, "jvm.options")}`,
    ...options,
    "-cp",
    classpath,
    mainClass,
    folder,
  ]
  return { program: new AdapterProgram(command, showsLog ? console.error : () => {}), folder }
}
