// Says how far the rules of a profile can be trusted. The evidence is recordings of real servers (`tapes`), the commit
// history of the release, or only its known bugs.

import { profileIn } from "../../formats/spec/configuration.ts"
import { listUnmodelledBugs } from "../../formats/spec/left-out.ts"
import { listStoredRecordings } from "../../formats/spec/stored-recordings.ts"
import type { System } from "../../formats/spec/system.ts"
import { compareVersions, releaseLineOf } from "../../formats/spec/versions.ts"
import { packageRoot } from "../../support/package-root.ts"
import { formatCount, formatList } from "../../support/text.ts"

/**
 * From this release of Kafka on, the rules were compared with the commits to the functions that they cite. The log
 * cleaner, and so the model `compaction`, is an exception.
 */
const historyFrom = "3.9"

/** A stored recording that the model follows. */
export interface EvidenceRecording {
  readonly release: string
  /** Its path in the package. */
  readonly file: string
}

/** Why the rules of a profile can be trusted. */
export interface ProfileEvidence {
  readonly tapes: readonly EvidenceRecording[]
  /** A sentence about these recordings, and about what else backs the profile. */
  readonly backing: string
}

const kafkaLine = (name: string): string | undefined =>
  name.startsWith("kafka-") ? releaseLineOf(name.slice(6)) : undefined

/** A recording backs only the model of its mode. A recording of Kafka backs all profiles of its release line, such as 3.9. */
export function findEvidence(
  profile: string,
  system: string,
  stored = listStoredRecordings(packageRoot),
): ProfileEvidence {
  const line = kafkaLine(profile)
  const tapes = stored
    .filter(
      (recording) =>
        recording.system === system && (line ? kafkaLine(recording.release) === line : recording.release === profile),
    )
    .map(({ release, name }) => ({ release, file: `spec/tapes/${name}` }))
  const isRead = system !== "compaction" && line !== undefined && compareVersions(line, historyFrom) >= 0
  const releases = formatList([...new Set(tapes.map(({ release }) => release))])
  const reading = isRead ? "its commit history" : "its known bugs"
  if (tapes.length > 0)
    return {
      tapes,
      backing: `Backed by ${formatCount(tapes.length, "recording")} of real ${releases}, and by ${reading}.`,
    }
  if (isRead) return { tapes, backing: `Backed by ${reading}, but by no recording of real servers.` }
  return { tapes, backing: `Backed only by ${reading}, so the model may be safer than that release.` }
}

/** The line that stands beside a verdict about a release. */
export const describeRules = (profile: string, system: string): string =>
  `With the rules of ${profile}. ${findEvidence(profile, system).backing}`

/** That line for the profile that a configuration names, if it names one. */
export function describeProfile({
  system,
  config,
}: {
  readonly system: System
  readonly config: unknown
}): readonly string[] {
  const profile = profileIn(system, config)
  return profile === null ? [] : [describeRules(profile, system.name)]
}

/** The known bugs of a configuration's release that no check can find, because the model lacks their rules. */
export function findUnmodelledBugs({
  system,
  config,
}: {
  readonly system: System
  readonly config: unknown
}): readonly string[] {
  const version = profileIn(system, config)?.split("-").at(-1)
  return version === undefined ? [] : listUnmodelledBugs(packageRoot, system, version)
}
