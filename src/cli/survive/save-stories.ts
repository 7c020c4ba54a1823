import type { Chapter } from "../../commands/survive/runs/chapter.ts"
import { type Ending, storyTrace } from "../../commands/survive/story-trace.ts"
import type { Answer } from "../../commands/survive/survive.ts"
import { saveTrace } from "../../formats/trace/write.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { wrapText } from "../../support/text.ts"
import type { Io } from "../io.ts"
import { lossText } from "./stories.ts"

interface Told {
  readonly title: string
  readonly story: readonly Chapter[] | null
  readonly ending: Ending
}

function storiesOf(answer: Answer): readonly Told[] {
  const {
    title,
    survival: { losses, requirements },
  } = answer
  const of = title === "" ? "" : `${title}: `
  return [
    ...losses.map((loss): Told => ({ title: `${of}${lossText(loss, answer)}`, story: loss.story, ending: "records" })),
    ...requirements.map(
      ({ requires, story, broken }): Told => ({
        title: `${of}Does not survive ${requires}`,
        story,
        ending: broken === "records" ? "records" : "writes",
      }),
    ),
  ]
}

/** Writes each timeline as a trace into a folder. Returns lines with the commands that reproduce them. */
export function saveStories(answers: readonly Answer[], folder: string, { program, width }: Io): readonly string[] {
  const staging = (path: string): string => formatCommandLine(program, "replay", path, "--real")
  const lines = answers.flatMap(storiesOf).flatMap(({ title, story, ending }) => {
    if (story === null) return []
    const trace = storyTrace(story, ending)
    const command =
      trace === undefined
        ? "No trace was saved, because these steps alone violate no property of the model."
        : staging(saveTrace(trace, folder, staging))
    return [...wrapText(`${title}:`, width, "  "), `    ${command}`]
  })
  return [
    "",
    lines.length === 0 ? "There is no timeline to save as a trace." : "To reproduce a timeline on real servers:",
    ...lines,
  ]
}
