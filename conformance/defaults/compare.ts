// Compares the table of defaults with `KafkaConfig`, `ProducerConfig` and `ConsumerConfig` of a real release.

import { execFile } from "node:child_process"
import { join } from "node:path"
import { promisify } from "node:util"
import { expect } from "vitest"
import { compareVersions } from "../../src/formats/spec/versions.ts"
import { kafkaDefaults } from "../../src/model/broker/known-settings/defaults.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { ensureJars } from "../../tools/real-servers/jars.ts"

/** The settings that came with transactions, in Kafka 0.11. */
const ofTransactions = /^transaction\.|^isolation\.level$/

export async function expectRealDefaults(version: string): Promise<void> {
  const isBefore = (release: string): boolean => compareVersions(version, release) < 0
  const table = Object.entries(kafkaDefaults({ isBefore }))
    .filter(([name]) => !(isBefore("0.11") && ofTransactions.test(name)))
    .map(([name, value]) => [name, String(value)] as const)
  const { classpath } = await ensureJars(`kafka-${version}`)
  const program = join(packageRoot, "conformance/defaults/Defaults.java")
  const args = ["-XX:TieredStopAtLevel=1", "-cp", classpath, program, ...table.map(([name]) => name)]
  const { stdout } = await promisify(execFile)("java", args)
  const real = Object.fromEntries(
    [...stdout.matchAll(/^default (\S+) (\S+)$/gm)].map(([, name, value]) => [name, value]),
  )
  expect({
    // A producer without this setting is not idempotent.
    "enable.idempotence": "false",
    ...real,
    acks: real.acks === "-1" ? "all" : real.acks,
  }).toEqual(Object.fromEntries(table))
}
