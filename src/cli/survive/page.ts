import { placeText } from "../../commands/survive/files/setting.ts"
import type { Row } from "../../commands/survive/rows.ts"
import type { Chapter } from "../../commands/survive/runs/chapter.ts"
import type { Answer } from "../../commands/survive/survive.ts"
import { findLanes } from "../../formats/picture/lanes.ts"
import type { DrawnStory, FailureTable, Finding, SurvivePage } from "../../page/page-data.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { adviceText } from "./advice.ts"
import { riskText } from "./at-risk.ts"
import { downtimeTexts } from "./downtime.ts"
import { unusedTexts } from "./reading.ts"
import { releaseTexts } from "./release.ts"
import { doubtAbout, lossEnding, lossText, requirementEnding, requirementText, wasSearched } from "./stories.ts"
import { columnsBySystem, isAlarming } from "./table.ts"
import { describe, explanations, otherTables, otherTitle } from "./text.ts"

/** A page lists so many settings and topics. `--json` has all of them. */
const listedMost = 500

/** The page of what a cluster survives. */
export function survivePage(answer: Answer): SurvivePage {
  const { survival, reading } = answer
  const { taken, assumed, ignored, notes } = reading
  const { cluster, rows, losses, atRisk, requirements, advice } = survival
  const { heads, cellsOf } = columnsBySystem[survival.system]
  const subject = survival.system === "kafka" ? "cluster" : "ensemble"
  const stories: DrawnStory[] = []
  const table = (says: string, names: readonly string[], some: readonly Row[], copies: number): FailureTable => ({
    says,
    rows: some.map((row, index) => {
      const [fails, ...cells] = cellsOf(row, copies)
      const before = some.slice(0, index).findLast((one) => !one.fails.startsWith(" "))
      const title = fails.startsWith(" ") ? `${before?.fails ?? ""} ${fails.trim()}`.trim() : fails
      const ending = cells.map((cell, at) => `${heads[at + 1]}: ${cell}`).join(" · ")
      const isBad = cells.some(isAlarming)
      stories.push({
        says: `What fails: ${title}${names.length === 0 ? "" : `, for ${joinTruncated(names, 3)}`}`,
        ending,
        isBad,
        picture: pictureOf(row.story),
      })
      return { fails, cells: cells.map((cell) => ({ says: cell, isBad: isAlarming(cell) })), story: stories.length - 1 }
    }),
  })
  const finding = (says: string, title: string, ending: string, story: readonly Chapter[] | null): Finding => {
    if (story === null) return { says, isBad: false, story }
    stories.push({ says: title, ending, isBad: true, picture: pictureOf(story) })
    return { says, isBad: true, story: stories.length - 1 }
  }
  const files = [...new Set(taken.map(({ file }) => file))]
  const unmet = requirements.filter(({ isMet }) => !isMet).map(({ requires }) => requires)
  return {
    kind: "survive",
    title: `What a cluster survives${files.length === 0 ? "" : ` · ${joinTruncated(files, 3)}`} · Quorate`,
    source: joinTruncated(files, 3),
    verdict:
      unmet.length > 0
        ? `✗ This ${subject} ${requirements.some(({ broken }) => broken !== null) ? "does" : "may"} not survive ${unmet.join(", or ")}`
        : requirements.length > 0
          ? `✓ This ${subject} survives all required failures`
          : `What this ${subject} survives`,
    isBroken: unmet.length > 0,
    says: describe(answer),
    settings: taken.slice(0, listedMost).map(({ setting, value, ...place }) => ({
      name: setting,
      value,
      place: placeText(place),
    })),
    notes: [
      ...(taken.length > listedMost ? [`${taken.length - listedMost} more settings were read; --json lists them`] : []),
      ...(ignored.length === 0 ? [] : [`Ignored settings: ${joinTruncated(ignored, 8)}`]),
      ...unusedTexts(reading, 24).map((text) => `Not used: ${text}`),
    ],
    remarks: [
      ...explanations(answer),
      ...(assumed.length === 0 || files.length === 0 ? [] : [`Assumed: ${assumed.join(", ")}`]),
      ...notes,
      ...downtimeTexts(survival, true, "quorate"),
      ...releaseTexts(survival, "quorate"),
    ],
    atRisk: {
      count: atRisk.length,
      topics: atRisk.slice(0, listedMost).map((one) => ({ name: one.topic, says: riskText(one, 6) })),
    },
    heads,
    tables: [
      table("", [], rows, cluster.replicationFactor),
      ...otherTables(answer).map((other) =>
        table(otherTitle(other, cluster), other.names, other.rows, other.cluster.replicationFactor),
      ),
    ],
    findings: [
      ...requirements.map((one) => ({
        ...finding(
          requirementText(one, answer),
          `Required: ${one.requires}`,
          requirementEnding(one, survival),
          one.story,
        ),
        isBad: !one.isMet,
        isOpen: one.doubts.length > 0,
      })),
      ...losses.filter(wasSearched).map((loss) => ({
        ...finding(lossText(loss, answer), lossText(loss, answer), lossEnding, loss.story),
        isOpen: doubtAbout(loss, answer) !== undefined,
      })),
    ],
    advice: advice === null ? [] : adviceText(advice, survival),
    stories,
  }
}

/** The events of a timeline as steps, with the lanes of a trace. */
function pictureOf(story: readonly Chapter[]): DrawnStory["picture"] {
  const scenes = story.map(({ event, draw }, index) => {
    const { kind, after: summary, arrows, happened, before } = draw()
    return {
      number: index + 1,
      part: "steps",
      kind,
      says: event,
      isMinor: false,
      arrows,
      summary,
      happened,
      before,
    } as const
  })
  const steps = scenes.map(({ before: _, ...step }) => step)
  const start = scenes[0]?.before ?? {}
  return { ...findLanes([start, ...steps.map(({ summary }) => summary)], steps), start, steps }
}
