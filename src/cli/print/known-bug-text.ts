import { idJson } from "../../formats/spec/bugs.ts"
import { type CatalogueBug, modeOf } from "../../formats/spec/release-bugs.ts"
import { describeEvidenceKind } from "./bug-evidence-text.ts"

export const modeNames = { kraft: "KRaft", zookeeper: "ZooKeeper" } as const

/** Which releases have a bug, which do not, and the kind of evidence for that. */
export function describeReleases(bug: CatalogueBug): string {
  const { affected, fixed, rule } = bug
  const mode = modeOf(bug)
  // The mode is not added if the text of `affected` names it already, or says that no release has the bug.
  const only = mode === undefined || /ZooKeeper|^no release/.test(affected ?? "") ? "" : `, with ${modeNames[mode]}`
  return [
    affected && `Affected: ${affected}${only}.`,
    fixed && (fixed === "not yet" ? "No release has a fix." : `Fixed: ${fixed}.`),
    ...describeEvidenceKind(bug),
    rule && `It has no entry; see the rule ${rule}.`,
  ]
    .filter(Boolean)
    .join(" ")
}

export const describeWorkaround = ({ workaround, harm }: CatalogueBug): readonly string[] =>
  harm === undefined ? [] : [workaround === undefined ? "No workaround is known." : `Workaround: ${workaround}.`]

/** The answer to "am I affected, and what do I do?" */
export const describeRemedies = (bug: CatalogueBug): readonly string[] =>
  [describeReleases(bug), ...(bug.fix === undefined ? [] : [`The fix: ${bug.fix}`]), ...describeWorkaround(bug)].filter(
    (text) => text !== "",
  )

export const knownBugToJson = (bug: CatalogueBug) => ({
  ...idJson(bug),
  says: bug.says,
  harm: bug.harm ?? null,
  takes: bug.takes ?? null,
  mode: modeOf(bug) ?? null,
  affected: bug.affected ?? null,
  fixed: bug.fixed ?? null,
  fix: bug.fix ?? null,
  workaround: bug.workaround ?? null,
  symptoms: bug.symptoms ?? [],
  isPredicted: bug.isPredicted,
  evidence: bug.evidence ?? null,
  real: bug.real,
  classes: bug.classes,
})
