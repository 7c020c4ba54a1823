// Reads the lines of a recording of real servers. Each is one JSON object, and the first describes the cluster.

import { readFileSync } from "node:fs"
import { gunzipSync } from "node:zlib"
import type * as z from "zod"
import { QuorateError } from "../../support/errors.ts"
import { readText } from "../../support/file.ts"
import { formatPath, inputError } from "../../support/problem.ts"
import { validateData } from "../../support/validate.ts"

/** A day of recording is smaller. */
const bytesMax = 256 * 1024 * 1024

/** Long recordings are stored with gzip, which leaves a tenth of their size. */
export function readRecordingText(file: string): string {
  if (!file.endsWith(".gz")) return readText(file, bytesMax)
  try {
    return gunzipSync(readFileSync(file), { maxOutputLength: bytesMax }).toString("utf8")
  } catch (error) {
    throw new QuorateError("FILE", `${file}: expected a gzipped recording: ${(error as Error).message}`, {
      cause: error,
    })
  }
}

/** Throws an error that says what is wrong in the current line. */
export type Refuse = (...says: readonly string[]) => never

export const refuseAt =
  (file: string, line: number): Refuse =>
  (...all) => {
    const problems = all.map((says) => ({ line, column: 1, says }))
    throw inputError("BAD_TRACE", file, problems)
  }

/** The first line of a recording of any format, as far as a schema describes it. */
export const readHead = <T>(file: string, schema: z.ZodType<T>): T =>
  parseLine(schema, readRecordingText(file).split("\n", 1)[0] ?? "", refuseAt(file, 1))

/** Reads a recording with other schemas, such as that of a ZooKeeper ensemble: a head, and then a round per line. */
export function readLines<Head, Line>(file: string, head: z.ZodType<Head>, round: z.ZodType<Line>): [Head, Line[]] {
  const [first = "", ...others] = readRecordingText(file).trimEnd().split("\n")
  return [
    parseLine(head, first, refuseAt(file, 1)),
    others.map((line, at) => parseLine(round, line, refuseAt(file, at + 2))),
  ]
}

export function parseLine<T>(schema: z.ZodType<T>, line: string, refuse: Refuse): T {
  const checked = validateData(schema, parseJson(line, refuse))
  if (checked.ok) return checked.value
  return refuse(
    ...checked.problems.map(({ path, says }) => (path.length === 0 ? says : `${formatPath(path)}: ${says}`)),
  )
}

export function parseJson(line: string, refuse: Refuse): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return refuse("expected a line of a recording, which is one JSON object")
  }
}
