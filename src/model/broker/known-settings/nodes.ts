// The roles and the directories of a node, and the quorum that they describe.

import { votersMax } from "../../sizes.ts"
import type { SettingFacts, SettingOutcome } from "./facts.ts"

/** The entries of a setting that is a list, such as log.dirs. */
export const splitList = (value: unknown): readonly string[] =>
  [value].flat().flatMap((one) =>
    String(one)
      .split(",")
      .flatMap((entry) => entry.trim() || []),
  )

/** A broker has one log directory by default. Only brokers with several report in which one a replica is. */
export function resolveDirectories({ omitted, at, isGiven }: SettingFacts): SettingOutcome {
  if (omitted === undefined || isGiven("kafka", "logDirectories")) return {}
  if (at("kraft.directoryAssignment") === "reported") return { set: { "kafka.logDirectories": 2 } }
  return { set: { "kafka.logDirectories": 1 } }
}

/**
 * Gives the quorum the size and the level of detail that its description needs, but sets no key that the user has given. A
 * quorum with racks, or with another size than the default of 3, needs voters, which `grain: log` lacks. With `combined: true`
 * every broker is a controller, as far as `votersMax` allows.
 */
export function resolveQuorum({ omitted, at, isGiven, written }: SettingFacts): SettingOutcome {
  if (omitted === undefined) return {}
  const [metadataDir] = splitList(written("metadata.log.dir") ?? "")
  const hasOwnDisk = metadataDir !== undefined && !splitList(written("log.dirs") ?? "").includes(metadataDir)
  const hasVoters = at("kraft.controllers") !== 3 || at("kraft.racks") !== undefined
  const derived = {
    ...(at("kraft.grain") === "log" && hasVoters && { grain: "raft" }),
    ...(Boolean(at("kraft.combined")) && { spareControllers: 0, ...(hasOwnDisk && { ownMetadataDisk: true }) }),
    ...(at("kraft.combined") === true && { controllers: Math.min(Number(at("kafka.brokers")), votersMax) }),
  }
  const open = Object.entries(derived).filter(([key]) => !isGiven("kraft", key))
  const isOpenSize =
    at("kraft.combined") === true && Number(at("kafka.brokers")) > votersMax && !isGiven("kraft", "controllers")
  const says =
    "expected kraft.controllers too, because only some of so many brokers are controllers. Write how many, such as 3"
  return {
    set: Object.fromEntries(open.map(([key, value]) => [`kraft.${key}`, value])),
    refusal: isOpenSize ? { at: "kafka.brokers", says } : undefined,
  }
}
