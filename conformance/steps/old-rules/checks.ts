/** Reads `checks.yaml`, and finds what is untrue in it. Each function returns one line for each problem. */

import { spawnSync } from "node:child_process"
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { delimiter, join } from "node:path"
import { parse } from "yaml"
import * as z from "zod"
import { jdkProgram } from "../../../examples/kafka-raft/tools.ts"
import { versionSchema } from "../../../src/formats/spec/versions.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { ensureJars } from "../../../tools/real-servers/jars.ts"

const checkSchema = z.strictObject({
  release: versionSchema,
  /** A key of `tests`. */
  test: z.string().optional(),
  /** A file in `spec/tapes`. */
  recording: z.string().optional(),
  /** Methods by class. A class without methods was read for its constants. */
  read: z.record(z.string(), z.array(z.string())).refine((classes) => Object.keys(classes).length > 0),
  /** What the release does, if the model does something else. */
  differs: z.string().min(1).optional(),
})

const checksSchema = z.strictObject({
  tests: z.record(z.string(), z.strictObject({ file: z.string(), name: z.string().min(1) })),
  /** By the id of the rule. */
  rules: z.record(z.string(), checkSchema),
})

export type Checks = z.output<typeof checksSchema>

export const readChecks = (): Checks =>
  checksSchema.parse(parse(readFileSync(join(packageRoot, "conformance/steps/old-rules/checks.yaml"), "utf8")))

/** `needed` has each rule that needs a check, with the release to check it against. */
export function compareWithNeeded({ rules }: Checks, needed: ReadonlyMap<string, string>): readonly string[] {
  const unchecked = [...needed].flatMap(([id, newest]) => {
    const release = rules[id]?.release
    if (release === undefined) return [`${id}: check it against Kafka ${newest}`]
    return release === newest ? [] : [`${id}: was checked against Kafka ${release}, but needs ${newest}`]
  })
  const needless = Object.keys(rules).filter((id) => !needed.has(id))
  return [...unchecked, ...needless.map((id) => `${id}: needs no check, so delete its entry`)]
}

function hasText(file: string, text: string): boolean {
  const path = join(packageRoot, file)
  return existsSync(path) && readFileSync(path, "utf8").includes(text)
}

export function findMissingRuns({ tests, rules }: Checks): readonly string[] {
  const problems: string[] = []
  for (const [key, { file, name }] of Object.entries(tests)) {
    if (!hasText(file, name)) problems.push(`${key}: ${file} has no such test`)
    if (!Object.values(rules).some(({ test }) => test === key)) problems.push(`${key}: no rule names this test`)
  }
  const recordings = readdirSync(join(packageRoot, "spec/tapes"))
  for (const [id, { release, test, recording }] of Object.entries(rules)) {
    if (test !== undefined && !(test in tests)) problems.push(`${id}: ${test} is not under tests`)
    if (recording !== undefined && !(recordings.includes(recording) && recording.startsWith(`kafka-${release}-`)))
      problems.push(`${id}: ${recording} is no recording of Kafka ${release}`)
  }
  return problems
}

/** The declarations of each of these classes that the release has, as `javap` prints them. */
async function describeClasses(release: string, classes: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const { folder } = await ensureJars(`kafka-${release}`)
  const jars = readdirSync(folder).filter((name) => /^kafka.*\.jar$/.test(name))
  const classpath = jars.map((name) => join(folder, name)).join(delimiter)
  const { stdout, error } = spawnSync(jdkProgram("javap"), ["-private", "-classpath", classpath, ...classes], {
    encoding: "utf8",
    maxBuffer: Number.POSITIVE_INFINITY,
  })
  if (error !== undefined) throw error
  const declarations = stdout.matchAll(/^(?:\w+ )*(?:class|interface) ([\w.$]+)(.*?)^\}/gms)
  return new Map([...declarations].map(([, name = "", members = ""]) => [name, members]))
}

/** Scala puts the class before the name of a private method that an inner class calls, as in `kafka$zk$Client$$create`. */
const hasMethod = (members: string, method: string): boolean =>
  members.includes(` ${method}(`) || members.includes(`$$${method}(`)

export async function findMissingCode({ rules }: Checks): Promise<readonly string[]> {
  const citations = Object.entries(rules).flatMap(([id, { release, read }]) =>
    Object.entries(read).map(([name, methods]) => ({ id, release, name, methods })),
  )
  const problems: string[] = []
  for (const release of new Set(citations.map((citation) => citation.release))) {
    const ofRelease = citations.filter((citation) => citation.release === release)
    const classes = await describeClasses(release, [...new Set(ofRelease.map(({ name }) => name))])
    for (const { id, name, methods } of ofRelease) {
      const members = classes.get(name)
      const missing =
        members === undefined
          ? [name]
          : methods.filter((one) => !hasMethod(members, one)).map((one) => `${name}.${one}`)
      problems.push(...missing.map((one) => `${id}: Kafka ${release} has no ${one}`))
    }
  }
  return problems
}
