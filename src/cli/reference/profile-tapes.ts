import { storedTapes } from "../../commands/lockstep/tape/stored.ts"
import { type Profile, profileFor } from "../../formats/spec/profiles.ts"
import type { System } from "../../formats/spec/system.ts"
import { groupedBy } from "../../support/collections.ts"
import { columns } from "../../support/columns.ts"

/** A stored tape that the model follows under a profile. */
export interface Backing {
  readonly release: string
  /** Its path in the package. */
  readonly file: string
}

export type TapesOf = (profile: Profile) => readonly Backing[]

/** A tape backs the profile that its release behaves as, and only for the model of its mode. */
export function tapesBacking(root: string, systems: readonly System[]): TapesOf {
  const releases = groupedBy(storedTapes(root), ({ system, release }) => `${system} ${release}`)
  const backed = [...releases.values()].flatMap((tapes) => {
    const [{ system: name, release }] = tapes
    const system = systems.find((one) => one.name === name)
    const named = system && profileFor(root, release, system, systems)
    return typeof named === "object" ? [{ profile: named.profile, tapes }] : []
  })
  return ({ name, system }) =>
    backed
      .filter(({ profile }) => profile.name === name && profile.system === system)
      .flatMap(({ tapes }) => tapes.map((tape) => ({ release: tape.release, file: `spec/tapes/${tape.name}` })))
}

const tapesText = (tapes: readonly Backing[]): string =>
  `${tapes.length} ${tapes.length === 1 ? "tape" : "tapes"} of ${[...new Set(tapes.map(({ release }) => release))].join(" and ")}`

export const backingText = (tapes: readonly Backing[]): string =>
  tapes.length === 0
    ? "No tape of real servers backs it. Its rules were read from sources and reports."
    : `Compared with real servers: ${tapesText(tapes)}.`

/** The profiles that a tape backs, each with its model. */
export function backingLines(all: readonly Profile[], tapesOf: TapesOf): readonly string[] {
  const rows = all
    .filter((profile) => tapesOf(profile).length > 0)
    .map((profile) => [`  ${profile.name}`, `model ${profile.system}`, tapesText(tapesOf(profile))])
  if (rows.length === 0) return ["No tape of real servers backs any profile."]
  return ["Compared with real servers. No tape backs the other profiles.", ...columns(rows)]
}
