// Lists the known bugs of a cluster's release from the catalogue in `spec/bugs`. No model runs for that.

import { join } from "node:path"
import { findReleaseProfile } from "../driver/release.ts"
import { readEntriesWith } from "../formats/spec/bugs.ts"
import type { BugPrecondition } from "../formats/spec/impact.ts"
import { type CatalogueBug, listBugsInRelease, toCatalogueBug } from "../formats/spec/release-bugs.ts"
import { packageRoot } from "../support/package-root.ts"
import type { InterpretedCluster } from "./interpret/interpret.ts"

/**
 * The known bugs in a cluster's Kafka version that can lose acknowledged records with its settings, or all those of an
 * ensemble's ZooKeeper version.
 */
export interface ReleaseBugs {
  readonly release: string
  readonly defects: readonly Pick<CatalogueBug, "id" | "says" | "isPredicted" | "evidence">[]
}

let dataLossBugs: readonly CatalogueBug[] | undefined

/** Null if the release is not known. */
export function findReleaseBugs({
  release,
  layout: { metadata, profiles, topics },
}: InterpretedCluster): ReleaseBugs | null {
  if (release === undefined || profiles?.kafka === undefined) return null
  dataLossBugs ??= readEntriesWith(/^harm: records$/m, join(packageRoot, "spec/bugs")).map(toCatalogueBug)
  const named = metadata.kind === "kraft" ? findReleaseProfile("kraft", profiles.kafka) : undefined
  const has: Readonly<Record<BugPrecondition, boolean>> = {
    zookeeper: metadata.kind === "zookeeper",
    elr: typeof named === "object" && named.profile.choices["kraft.eligibleLeaderReplicas"]?.is !== "off",
    followers: topics.some(({ replicationFactor }) => replicationFactor > 1),
    "min-isr": topics.some(({ minInsyncReplicas }) => minInsyncReplicas > 1),
  }
  const defects = listBugsInRelease(dataLossBugs, { product: "kafka", version: release, mode: metadata.kind })
    .filter(({ needs = [] }) => needs.every((need) => has[need]))
    .map(summarizeBug)
  return { release, defects }
}

let ofZooKeeper: readonly CatalogueBug[] | undefined

/** The known bugs of a ZooKeeper release, worst first. An image tag such as `3.8` has the last patch of its series. */
export function findZooKeeperBugs(release: string): readonly CatalogueBug[] {
  ofZooKeeper ??= readEntriesWith(/^system: zookeeper$/m, join(packageRoot, "spec/bugs")).map(toCatalogueBug)
  return listBugsInRelease(ofZooKeeper, { product: "zookeeper", version: release.replace(/^\d+\.\d+$/, "$&.99") })
}

/** Null if the release is not known. */
export const findEnsembleBugs = ({ release }: InterpretedCluster): ReleaseBugs | null =>
  release === undefined ? null : { release, defects: findZooKeeperBugs(release).map(summarizeBug) }

const summarizeBug = ({ id, says, isPredicted, evidence }: CatalogueBug): ReleaseBugs["defects"][number] => ({
  id,
  says,
  isPredicted,
  evidence,
})
