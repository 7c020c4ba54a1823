import { groupBy } from "../../../support/collections.ts"
import { joinTruncated } from "../../../support/nearest.ts"
import { escapeControlCharacters } from "../../../support/printable.ts"
import type { Gap } from "../files/setting.ts"
import { type Described, isUsed, placeText, type Unused } from "../files/setting.ts"
import { isEnsemble, type Layout, votersOf } from "../layout.ts"
import { downtimeLimitsOf } from "./compaction.ts"
import { ensembleLayout, isEnsembleAlone } from "./ensemble-alone.ts"
import { Findings, type Leaning, type Taken } from "./findings.ts"
import type { Given } from "./given.ts"
import { type Parts, partsOf } from "./parts.ts"
import { serversOf } from "./servers.ts"
import { merged, topicsOf } from "./topics.ts"
import { profilesFrom, releaseOf, zooKeeperReleaseOf } from "./versions.ts"

/** What was read from the input, what was assumed, and what was ignored. */
export interface Reading {
  readonly taken: readonly Taken[]
  readonly assumed: readonly string[]
  /** The names of settings that are not modelled. */
  readonly ignored: readonly string[]
  readonly notes: readonly string[]
  /** The other parts of the input that were not used. */
  readonly unused: readonly Unused[]
}

/** A cluster as far as files and options describe it. */
export interface Understood {
  /** What the input calls it, or its first broker. It may be empty. */
  readonly name: string
  readonly layout: Layout
  /** The release of Kafka, or of an ensemble without Kafka, if the input names it. */
  readonly release: string | undefined
  readonly reading: Reading
  readonly doubts: readonly Doubt[]
  /** The same cluster with other values for what some gaps leave open. */
  readonly leaning: (leaning: Leaning) => Layout
}

/** Something that the input leaves open, in words that say what to supply. */
export interface Doubt {
  readonly gap: Gap
  readonly says: string
}

/**
 * Puts together what files and options say, for each cluster in them. What is left open gets a default, and the reading says so.
 * Notes about the input as a whole go with the first cluster.
 */
export function understand(described: readonly Described[], given: Given): readonly Understood[] {
  const { clusters, unused } = partsOf(described, given.cluster)
  return clusters.map((parts, index) => {
    const layoutWith = (findings: Findings): Layout => layoutOf(parts, given, described.length > 0, findings)
    const findings = new Findings()
    const layout = layoutWith(findings)
    for (const says of unknownVoter(described, layout.servers)) findings.note(undefined, says, "unseen")
    const whole = index === 0 ? [...described, { unused }] : []
    const notes = [...findings.notes, ...whole.flatMap((one: Described) => one.notes ?? [])]
    return {
      name: escapeControlCharacters(parts.name),
      layout,
      release: isEnsemble(layout) ? zooKeeperReleaseOf(parts) : releaseOf(parts, given)?.replace(/\.x$/i, ""),
      // Without files, the options describe a cluster that has the defaults.
      doubts: described.length === 0 ? [] : doubtsIn(findings, described, given),
      leaning: (leaning) => layoutWith(new Findings(leaning)),
      reading: {
        taken: findings.taken,
        assumed: findings.assumed,
        ignored: ignoredIn(parts),
        notes: noteTexts(notes),
        unused: whole
          .flatMap((one) => one.unused ?? [])
          .map(({ kind, name, file, line }) => ({
            kind,
            name: escapeControlCharacters(name),
            file: escapeControlCharacters(file),
            line,
          })),
      },
    }
  })
}

function layoutOf(parts: Parts, given: Given, hasFiles: boolean, findings: Findings): Layout {
  if (isEnsembleAlone(parts, given)) return ensembleLayout(parts, given, findings)
  const { nodes, ...servers } = serversOf(parts, given, releaseOf(parts, given), findings)
  const profiles = profilesFrom(parts, given, servers.metadata, findings)
  const layout = {
    ...servers,
    profiles,
    ...topicsOf({ ...servers, nodes, parts, given, profiles, hasFiles }, findings),
  }
  const brokers = nodes.filter(({ isBroker }) => isBroker)
  return { ...layout, downtimeLimits: downtimeLimitsOf(layout, merged(parts.topics), brokers, findings) }
}

function doubtsIn({ notes, guesses }: Findings, described: readonly Described[], given: Given): readonly Doubt[] {
  const noted = groupBy([...notes, ...described.flatMap((one) => one.notes ?? [])], ({ gap }) => gap)
  const all = [
    ...[...noted].flatMap(([gap, same]) => (gap === undefined ? [] : noteTexts(same).map((says) => ({ gap, says })))),
    ...[...guesses].map(([says, gap]) => ({ gap, says })),
  ]
  const hasVoters = (given.zookeeper ?? given.controllers) !== undefined
  return all.filter(({ gap }) => !(hasVoters && gap.endsWith("voters")))
}

/** A voter that is known to be down explains the lag of the quorum. */
const unknownVoter = (described: readonly Described[], servers: Layout["servers"]): readonly string[] =>
  described.some(({ laggingVoter }) => laggingVoter) && !votersOf({ servers }).some(({ isDown }) => isDown)
    ? [
        "a controller lags or is down, and the input does not show which. Add the output of kafka-metadata-quorum describe --replication",
      ]
    : []

/** Notes with the same text become one, with the place of the first. */
const noteTexts = (notes: Readonly<Findings["notes"]>): readonly string[] =>
  [...groupBy(notes, ({ says }) => says)].map(([says, same]) => {
    const places = [...new Set(same.flatMap((one) => ("file" in one ? placeText(one) : [])))]
    return escapeControlCharacters(places.length === 0 ? says : `${joinTruncated(places, 1)}: ${says}`)
  })

const ignoredIn = ({ kafka, ensembles }: Parts): readonly string[] => [
  ...new Set(
    [...kafka, ...ensembles.flat()]
      .flatMap(({ settings }) => settings)
      .filter(({ name, suppliedBy }) => !isUsed(name) && suppliedBy === undefined)
      .map(({ written, name }) => escapeControlCharacters(written ?? name)),
  ),
]
