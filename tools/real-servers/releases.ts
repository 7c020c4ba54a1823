// Which releases of Kafka can run as real servers, and in which modes.

import { QuorateError } from "../../src/support/errors.ts"

/** Such as `kafka-4.4.0`. */
export type KafkaRelease = `kafka-${string}`

export type ServerRelease = KafkaRelease | `zookeeper-${string}`

export type KafkaMode = "kraft" | "zookeeper"

/** The major and minor version as one comparable number: 309 for 3.9.1. */
export function parseReleaseLine(release: string): number {
  const [, major, minor] = /^kafka-(\d)\.(\d{1,2})\.\d{1,2}$/.exec(release) ?? []
  return Number(major) * 100 + Number(minor)
}

/**
 * The modes in which a release of Kafka can run here. Java 17 and later need 3.1, KRaft is stable since 3.3, and 4.0 has no
 * ZooKeeper.
 */
export function listSupportedModes(release: string): readonly KafkaMode[] {
  const line = parseReleaseLine(release)
  const modes: KafkaMode[] = []
  if (line >= 303) modes.push("kraft")
  if (line >= 301 && line < 400) modes.push("zookeeper")
  return modes
}

/** Throws unless the release can run in this mode. */
export function checkRelease(release: string, mode: KafkaMode): asserts release is KafkaRelease {
  if (listSupportedModes(release).includes(mode)) return
  const range = mode === "kraft" ? "With KRaft, 3.3 and later" : "With ZooKeeper, 3.1 to 3.9"
  throw new QuorateError(
    "USAGE",
    `${release} cannot run here. ${range} are supported. Name a release such as kafka-3.9.1.`,
  )
}

/** 3.0 does not run on a current Java, and 3.3.0 was withdrawn. The recordings of 3.9 are from 3.9.1. */
const substitutes: ReadonlyMap<string, string> = new Map([
  ["3.0.0", "3.1.0"],
  ["3.3.0", "3.3.1"],
  ["3.9.0", "3.9.1"],
])

/** The release that stands for the `version` of a profile. Undefined if none can run in this mode. */
export function findRunnableRelease(version: string, mode: KafkaMode): KafkaRelease | undefined {
  const release: KafkaRelease = `kafka-${substitutes.get(version) ?? version}`
  return listSupportedModes(release).includes(mode) ? release : undefined
}
