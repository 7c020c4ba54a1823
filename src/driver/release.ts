// Gives a model's configuration the rules of a Kafka or ZooKeeper release, from its profile in `spec/profiles`.

import { systems } from "../../properties/systems.ts"
import { systemOf } from "../formats/spec/kafka-mode.ts"
import { isSwitchedOff } from "../formats/spec/optional-part.ts"
import { applyOverrides, type Override } from "../formats/spec/overrides.ts"
import { type ResolvedProfile, resolveProfile } from "../formats/spec/profiles.ts"
import type { System } from "../formats/spec/system.ts"
import { cached } from "../support/collections.ts"
import { invariant } from "../support/errors.ts"
import { packageRoot } from "../support/package-root.ts"
import type { DriverMode } from "./driver.ts"

/** The versions whose rules apply, by the names of their profiles. Without one, it is the current rules. */
export interface ReleaseProfiles {
  readonly kafka?: string
  readonly zookeeper?: string
}

type SystemName = "cluster" | "kraft" | "zookeeper" | "consumer-groups" | "compaction"

export function findBuiltInSystem(name: SystemName): System {
  const system = systems.find((one) => one.name === name)
  invariant(system, `no system ${name}`)
  return system
}

const profiles = new Map<string, ResolvedProfile | string>()

/** The profile of a release, or why there is none. */
export const findReleaseProfile = (system: SystemName, release: string): ResolvedProfile | string =>
  cached(profiles, `${system} ${release}`, () => resolveProfile(packageRoot, release, findBuiltInSystem(system)))

function readProfileOverrides(system: SystemName, name: string | undefined): readonly Override[] {
  if (name === undefined) return []
  const found = findReleaseProfile(system, name)
  invariant(typeof found !== "string", `no profile ${name}`)
  return Object.entries(found.profile.choices).map(([id, { is }]) => ({ text: id, path: id.split("."), value: is }))
}

const isUnclean = ({ path }: Override): boolean => path.join(".") === "kafka.uncleanElection"

/** The releases that a cluster runs. */
export interface ClusterRelease {
  readonly profiles?: ReleaseProfiles | undefined
  readonly metadata: DriverMode
}

/** The version of Kafka whose rules apply. Undefined for the latest. */
export function findKafkaVersion({ profiles, metadata }: ClusterRelease): string | undefined {
  const found = profiles?.kafka && findReleaseProfile(systemOf(metadata.kind), profiles.kafka)
  return typeof found === "object" ? found.profile.version : undefined
}

/** A configuration of the model with the rules of the versions that a cluster runs. */
export function withReleaseRules<C>({ profiles = {}, metadata }: ClusterRelease, config: C): C {
  const system = systemOf(metadata.kind)
  const ofEnsemble = metadata.kind === "kraft" ? [] : readProfileOverrides("zookeeper", profiles.zookeeper)
  // The configuration keeps its own value for unclean elections, which is a setting of the cluster. A rule of an optional part
  // that the configuration lacks, such as transactions, is left out because it would switch that part on.
  const ofKafka = readProfileOverrides(system, profiles.kafka).filter(
    (rule) => !isUnclean(rule) && !isSwitchedOff(findBuiltInSystem(system), config, rule.path),
  )
  return applyOverrides(findBuiltInSystem(system), config, [...ofKafka, ...ofEnsemble]) as C
}
