// Reads the samples of the README and the guides. A sample is a fenced block, and its marks follow its language, where
// no renderer shows them: ```sh exit=1 add="--runs 20"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { z } from "zod"
import { packageRoot } from "../../../src/support/package-root.ts"
import { listFiles } from "../project-files.ts"

const flag = z.literal("")

const marksSchema = z
  .strictObject({
    /** The block is saved under this name. A first line such as `// lease.ts` does the same. */
    file: z.string(),
    /** The arguments of a `quorate` command, which runs with the block's file as its last argument. */
    run: z.string(),
    /** A file or folder of this repository, which is copied into the project first. */
    uses: z.string(),
    /** The exit code of each command, as in `1,0`. A single code is for all of them. The default is 0. */
    exit: z.string().regex(/^\d+(,\d+)*$/),
    /** Options that only the test adds, to shorten a search or to take a free port. See `addOptions`. */
    add: z.string(),
    /** A line that is typed into `quorate serve`. The block's output is the response. */
    type: z.string(),
    /** Options for `quorate serve`. That cluster runs beside the block, and its addresses replace those of the page. */
    served: z.string(),
    /** The block is generated from the output of the last command or program. So is a `console` block, from its own. */
    output: flag,
    /** The block is generated from this file, which a test runs. */
    from: z.string(),
    /** The lines of the output or the file that the block shows. See `excerpt`. */
    show: z.string(),
    /** The block depends on timing, so its page runs in the release tests, and only an output's first line must match. */
    release: flag,
    /** This test already runs the block's file or commands. */
    test: z.string().endsWith(".test.ts"),
    /** The block cannot run in a test, so only its syntax and the flags of its `quorate` commands are checked. */
    parsed: flag,
  })
  .partial()

export interface Sample extends z.infer<typeof marksSchema> {
  readonly page: string
  /** Such as `README.md:42`. */
  readonly place: string
  readonly language: string
  readonly text: string
  /** Where `text` begins in the page. */
  readonly offset: number
  /** Whether it is a part that `scripts/readme-blocks.ts` generates. */
  readonly isInGeneratedPart: boolean
}

export const samplePages: readonly string[] = [
  "README.md",
  ...listFiles("docs/guides", ".md").map((name) => `docs/guides/${name}`),
]

export const readPage = (page: string): string => readFileSync(join(packageRoot, page), "utf8")

export function readSamples(page: string, markdown = readPage(page)): readonly Sample[] {
  return [...markdown.matchAll(/^( *(?:```|~~~))(\w*)([^\n]*)\n(.*?)^\1$/gms)].map((match) => {
    const [, , language = "", info = "", text = ""] = match
    const before = markdown.slice(0, match.index)
    const place = `${page}:${before.split("\n").length}`
    const written = [...info.matchAll(/([^\s=]+)(?:="([^"]*)"|=(\S*))?/g)]
    const marks = marksSchema.safeParse(Object.fromEntries(written.map(([, key, a, b]) => [key, a ?? b ?? ""])))
    if (!marks.success) throw new Error(`${place}: ${z.prettifyError(marks.error)}`)
    return {
      file: /^\/\/ (\S+\.ts)\n/.exec(text)?.[1],
      ...marks.data,
      page,
      place,
      language,
      text,
      offset: markdown.indexOf("\n", match.index) + 1,
      isInGeneratedPart: /<!-- generated: \S+ -->\n$/.test(before),
    }
  })
}

export const isTypeScript = ({ language }: Sample): boolean => language === "ts" || language === "typescript"

/** The name under which a block is saved. */
export const fileNameOf = (sample: Sample): string =>
  sample.file ?? `sample-${sample.place.split(":")[1]}.${isTypeScript(sample) ? "ts" : sample.language}`

export type SampleKind = "elsewhere" | "parsed" | "copy" | "output" | "commands" | "test" | "program" | "input"

/** How a sample is checked. Undefined if nothing would check it. */
export function kindOf(sample: Sample): SampleKind | undefined {
  if (sample.test !== undefined || sample.isInGeneratedPart) return "elsewhere"
  if (sample.parsed !== undefined) return "parsed"
  if (sample.from !== undefined) return "copy"
  if (sample.output !== undefined) return "output"
  if (sample.run !== undefined || sample.language === "sh" || sample.language === "console") return "commands"
  if (sample.file !== undefined) return sample.file.endsWith(".test.ts") ? "test" : "input"
  return isTypeScript(sample) ? "program" : undefined
}

/** The samples of a page that nothing checks. An input counts only if a later sample that runs names it. */
export function listUnchecked(samples: readonly Sample[]): readonly Sample[] {
  const isUsed = ({ file = "", offset }: Sample): boolean =>
    samples.some(
      (later) =>
        later.offset > offset &&
        kindOf(later) !== "parsed" &&
        `${later.text} ${later.run}`.replaceAll('.js"', '.ts"').includes(file),
    )
  return samples.filter((sample) => kindOf(sample) === undefined || (kindOf(sample) === "input" && !isUsed(sample)))
}

export const isForRelease = (page: string): boolean => readSamples(page).some(({ release }) => release !== undefined)
