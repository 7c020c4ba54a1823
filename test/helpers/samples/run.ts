import { basename } from "node:path"
import { addFields, addOptions, listCommands } from "./commands.ts"
import { excerpt, maskTimes } from "./excerpt.ts"
import { SampleProject } from "./project.ts"
import { fileNameOf, isTypeScript, kindOf, readPage, readSamples, type Sample } from "./read.ts"

/** The text that a generated block must have. */
export interface GeneratedSample {
  readonly sample: Sample
  readonly text: string
}

/** The blocks of a page that are copies of files. */
export const generateCopies = (page: string): readonly GeneratedSample[] =>
  readSamples(page).flatMap((sample) => {
    if (sample.from === undefined) return []
    const lines = excerpt(readPage(sample.from), sample.show, [])
    const indent = /^ */.exec(lines)?.[0]
    return { sample, text: `${lines.replaceAll(new RegExp(`^${indent}`, "gm"), "")}\n` }
  })

/** Runs the samples of a page in their order, in one project, and returns its output blocks. Throws on a wrong exit code. */
export async function runSamples(page: string): Promise<readonly GeneratedSample[]> {
  using project = new SampleProject()
  const generated: GeneratedSample[] = []
  let output = ""
  for (const sample of readSamples(page)) {
    const kind = kindOf(sample)
    if (kind === "elsewhere" || kind === "parsed") continue
    if (sample.uses !== undefined) project.copy(sample.uses)
    if (sample.from !== undefined) project.write(basename(sample.from), readPage(sample.from))
    else if (kind !== "output")
      project.write(
        fileNameOf(sample),
        addFields(sample.text, isTypeScript(sample) && !sample.run ? sample.add : undefined),
      )

    const commands = commandsToRun(sample)
    if (commands.length > 0) output = await runCommands(project, sample, commands)
    if (kind === "output") generated.push({ sample, text: `${excerpt(output, sample.show)}\n` })
    if (sample.language === "console")
      generated.push({ sample, text: `$ ${listCommands(sample)}\n${excerpt(output, sample.show)}\n` })
  }
  return generated
}

function commandsToRun(sample: Sample): readonly string[] {
  const file = fileNameOf(sample)
  switch (kindOf(sample)) {
    case "commands":
      return addOptions(listCommands(sample), sample.add)
    case "test":
      return [`npx vitest run ./${file}`]
    case "program":
      // A page shows the message of a failed assertion without its stack.
      return [`node -e 'import("./${file}").catch((error) => { console.log(error.message); process.exitCode = 1 })'`]
    default:
      return []
  }
}

/** Returns the output of the last command. */
async function runCommands(project: SampleProject, sample: Sample, commands: readonly string[]): Promise<string> {
  using cluster = sample.served === undefined ? undefined : await project.serve(sample.served)
  const exitCodes = (sample.exit ?? "0").split(",").map(Number)
  let output = ""
  for (const [index, written] of commands.entries()) {
    const command = cluster ? withAddresses(written, cluster) : written
    // Only `quorate serve` reads these lines.
    const { status, stdout, stderr } = project.run(command, `${sample.type ?? ""}\nquit\n`)
    const expected = exitCodes[index] ?? exitCodes[0]
    if (status !== expected)
      throw new Error(
        `${sample.place}: expected exit code ${expected}, found ${status}\n$ ${command}\n${stdout}${stderr}`,
      )
    output = sample.type === undefined ? stdout : stderr
  }
  // With the id of the build, a page would change with each commit.
  return output.replaceAll(/[,;] build [0-9a-f]{12}(; [\d.]+ s)?/g, "")
}

const withAddresses = (command: string, { url, httpUrl }: { url: string; httpUrl: string }): string =>
  command.replaceAll(/kafka:\/\/\S+/g, url).replaceAll(/http:\/\/[\w.]+:\d+/g, httpUrl)

/** The generated blocks by their place, as the page shows them and as they should be, without what differs between runs. */
export function compareSamples(generated: readonly GeneratedSample[]): { shown: object; actual: object } {
  const stable = ({ sample, text }: GeneratedSample): readonly [string, string] => [
    sample.place,
    maskTimes(sample.release === undefined ? text : (/^[^…].*/m.exec(text)?.[0] ?? "")),
  ]
  return {
    shown: Object.fromEntries(generated.map(({ sample }) => stable({ sample, text: sample.text }))),
    actual: Object.fromEntries(generated.map(stable)),
  }
}
