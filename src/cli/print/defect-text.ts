import { idJson } from "../../formats/spec/bugs.ts"
import { type CatalogueBug, modeOf } from "../../formats/spec/defects.ts"

export const modeNames = { kraft: "KRaft", zookeeper: "ZooKeeper" } as const

/** Which releases have a bug, and which do not. */
export function releasesText(defect: CatalogueBug): string {
  const { affected, fixed, isPredicted, rule } = defect
  const mode = modeOf(defect)
  const only = mode === undefined || /ZooKeeper|^no release/.test(affected ?? "") ? "" : `, with ${modeNames[mode]}`
  return [
    affected && `Affected: ${affected}${only}.`,
    fixed && (fixed === "not yet" ? "No release has a fix." : `Fixed: ${fixed}.`),
    isPredicted && "Only the model predicts it.",
    rule && `It has no entry; see the rule ${rule}.`,
  ]
    .filter(Boolean)
    .join(" ")
}

export const workaroundText = ({ workaround, harm }: CatalogueBug): readonly string[] =>
  harm === undefined ? [] : [workaround === undefined ? "No workaround is known." : `Workaround: ${workaround}.`]

/** The answer to "am I affected, and what do I do?" */
export const remedyTexts = (defect: CatalogueBug): readonly string[] =>
  [
    releasesText(defect),
    ...(defect.fix === undefined ? [] : [`The fix: ${defect.fix}`]),
    ...workaroundText(defect),
  ].filter((text) => text !== "")

export const defectJson = (defect: CatalogueBug) => ({
  ...idJson(defect),
  says: defect.says,
  harm: defect.harm ?? null,
  takes: defect.takes ?? null,
  mode: modeOf(defect) ?? null,
  affected: defect.affected ?? null,
  fixed: defect.fixed ?? null,
  fix: defect.fix ?? null,
  workaround: defect.workaround ?? null,
  symptoms: defect.symptoms ?? [],
  isPredicted: defect.isPredicted,
})
