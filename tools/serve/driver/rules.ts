// Decides how a served cluster behaves. A rule choice is a configuration key that selects a variant of one of Kafka's
// rules, such as `kafka.truncation`. A release's profile sets the choices in which that release differs from today's
// Kafka, and `--set` overrides them. A choice that a served cluster would ignore is rejected, so that nobody believes
// that they are testing against a rule that has no effect.

import { findBuiltInSystem, findReleaseProfile } from "../../../src/driver/release.ts"
import { ruleChoices } from "../../../src/formats/spec/choices.ts"
import { applyOverrides } from "../../../src/formats/spec/overrides.ts"
import type { CompactionConfig } from "../../../src/model/compaction/config.ts"
import type { GroupsConfig } from "../../../src/model/groups/config.ts"
import { consumerBehaviour } from "../../../src/model/groups/consumer/behaviour.ts"
import type { KraftClusterConfig } from "../../../src/model/kraft/config.ts"
import { splitWords } from "../../../src/model/schedule.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { formatSuggestion } from "../../../src/support/nearest.ts"
import { createServedRules, type ServedRules } from "../model/cluster.ts"

/** The models whose rules a served cluster runs. */
export const servedSystems = ["kraft", "consumer-groups", "compaction"] as const

type ServedSystem = (typeof servedSystems)[number]

const qualifyKeys = (part: string, names: string): readonly string[] =>
  splitWords(names).map((name) => `${part}.${name}`)

/**
 * The rule choices whose code a served cluster never runs. A choice belongs here if it is about the model's own producers
 * and consumers, which real clients replace, about changes of the KRaft voters, or about another step that only a search
 * takes. Every other choice is listed in `served-choices.txt`.
 */
export const withoutEffect = new Set([
  ...Object.keys(consumerBehaviour).map((name) => `group.${name}`),
  ...qualifyKeys("group", "grain lateJoin lateHeartbeat offsetExpiry"),
  ...qualifyKeys("kraft", "grain snapshotLoad failedDirectory fencedFollower preVoteAfterResignation laterRecords"),
  ...qualifyKeys("kraft", "removalInSnapshot unfencingReport"),
  ...qualifyKeys("kraft", "voterChange voterIdentity newcomerFlush snapshotFlush missingSnapshot failedReplay"),
  ...qualifyKeys("kraft", "soleVoterFlush removedLeader removedVoter observerElection lateRemoval lastOtherVoter"),
  ...qualifyKeys(
    "kraft",
    "addVoterAnswer observerPreVote votersAfterTruncation lateAcknowledgement unknownEndpoints unattachedFetch",
  ),
  "kafka.snapshotBatches",
  ...qualifyKeys("compaction", "partialIndex replicas gaps epochStarts deletedEpochs nextOffset emptyMarkers"),
  "compaction.stableAfterTruncation",
  ...qualifyKeys(
    "kafka",
    "producer consumer consumerReplica consumerValidation offsetReset metadataEpoch metadataRecovery",
  ),
  ...qualifyKeys(
    "kafka",
    "epochBump olderEpochEnd unavailableLeader unknownFollower preferredFollowers retention segmentFlush epochRecovery",
  ),
  ...qualifyKeys(
    "transactions",
    "isolationLevel application offsetReset afterAbort autoCommit offsetFetch waitingCommits",
  ),
  ...qualifyKeys("transactions", "refusedRecord epochAfterFailure epochAfterTransaction oldEpochError unknownIdError"),
  ...qualifyKeys("transactions", "highWatermarkReads failedStateWrite oldMarkerAnswer markerWithoutReplica"),
  ...qualifyKeys("transactions", "versionFeature recordAtVersionZero protocolSwitch"),
])

/** Rule choices that users must set through the real broker setting instead. */
const settingsInstead = new Map([
  ["kafka.autoCreateTopics", "auto.create.topics.enable"],
  ["kafka.uncleanElection", "unclean.leader.election.enable"],
])

/** The rules of a release with some changes, and its version. `otherKeys` serve only to suggest a name. */
export function resolveServedRules(
  release: string | undefined,
  set: ReadonlyMap<string, string>,
  otherKeys: readonly string[],
): { readonly rules: ServedRules; readonly version?: string } {
  const idsOf = (name: ServedSystem): readonly string[] => ruleChoices(findBuiltInSystem(name)).map(({ id }) => id)
  const valid = servedSystems.flatMap(idsOf).filter((id) => !withoutEffect.has(id) && !settingsInstead.has(id))
  for (const key of set.keys()) {
    if (settingsInstead.has(key)) throw new QuorateError("USAGE", `${key}: set ${settingsInstead.get(key)} instead`)
    if (withoutEffect.has(key))
      throw new QuorateError(
        "USAGE",
        `${key} is about a part of the model that a served cluster does not run. Leave it out`,
      )
    if (!valid.includes(key))
      throw new QuorateError(
        "USAGE",
        `expected a broker setting or a rule, found ${key}${formatSuggestion(key, [...otherKeys, ...valid])}`,
      )
  }
  if (set.get("kraft.checkQuorum") === "evenAlone")
    throw new QuorateError(
      "USAGE",
      "kraft.checkQuorum: evenAlone only keeps a single controller from starting. Choose on or off",
    )
  const buildConfig = (name: ServedSystem, start: object) => {
    const found = release === undefined ? undefined : findReleaseProfile(name, release)
    if (typeof found === "string") throw new QuorateError("USAGE", `kafka: ${found}`)
    // The values that this release had, where today's defaults differ. The user's values come later, and so win.
    const former = Object.entries(found?.profile.choices ?? {}).map(([id, { is }]) => [id, is] as const)
    const own = idsOf(name)
    const changes = [...former, ...set]
      .filter(([id]) => own.includes(id) && !withoutEffect.has(id))
      .map(([id, value]) => ({ text: `${id}=${value}`, path: id.split("."), value }))
    return {
      config: applyOverrides(findBuiltInSystem(name), findBuiltInSystem(name).config.parse(start), changes),
      version: found?.profile.version,
    }
  }
  const { config, version } = buildConfig("kraft", { transactions: {} })
  const { group } = buildConfig("consumer-groups", {}).config as GroupsConfig
  const { compaction } = buildConfig("compaction", {}).config as CompactionConfig
  const isOldCoordinator = version !== undefined && Number.parseInt(version, 10) < 4
  return {
    rules: createServedRules(config as KraftClusterConfig, { ...group, isOldCoordinator }, compaction),
    ...(version && { version }),
  }
}
