// Reads a recording, validates each line, and expands the stored changes into whole rounds.

import { readFileSync } from "node:fs"
import { gunzipSync } from "node:zlib"
import type * as z from "zod"
import { applyChanges, ofTopic, type RecordedTopics } from "../../../src/driver/instance/changes.ts"
import type { ClusterShape, KafkaRecording, LockstepMove, RecordedRound } from "../../../src/driver/instance/recording.ts"
import { findFormatProblem } from "../../../src/formats/stored/formats.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { readText } from "../../../src/support/file.ts"
import { formatPath, inputError } from "../../../src/support/problem.ts"
import { partAt, validateData } from "../../../src/support/validate.ts"
import { headLine, type RoundLine, roundLine } from "./lines.ts"

/** A day of recording is smaller. */
const bytesMax = 256 * 1024 * 1024

/** Long recordings are stored with gzip, which leaves a tenth of their size. */
function readRecordingText(file: string): string {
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
type Refuse = (...says: readonly string[]) => never

const refuseAt =
  (file: string, line: number): Refuse =>
  (...all) => {
    const problems = all.map((says) => ({ line, column: 1, says }))
    throw inputError("BAD_TRACE", file, problems)
  }

/** The recording in a file. Fails with BAD_TRACE at the first line that is wrong. */
export const readRecording = (file: string): KafkaRecording => parseRecording(readRecordingText(file), file)

/** The same for a text. `file` names it in messages. */
export function parseRecording(text: string, file: string): KafkaRecording {
  const [first = "", ...others] = text.trimEnd().split("\n")
  const refuseHead = refuseAt(file, 1)
  const problem = findFormatProblem("tape", partAt(parseJson(first, refuseHead), ["format"]))
  if (problem !== undefined) refuseHead(problem)
  const { format: _, ...head } = parseLine(headLine, first, refuseHead)
  let seen: RecordedTopics = {}
  const rounds = others.map((one, at): RecordedRound => {
    const refuse = refuseAt(file, at + 2)
    const line = parseLine(roundLine, one, refuse)
    const { changed = {}, unseen, controller, quorumLeader, lockedOut } = line
    seen = applyChanges(seen, changed)
    return {
      ...parseMove(line, head.cluster, refuse),
      ...(unseen === undefined && { topics: seen }),
      ...(controller !== undefined && { controller }),
      ...(quorumLeader !== undefined && { quorumLeader }),
      ...(lockedOut !== undefined && { lockedOut }),
    }
  })
  return { ...head, rounds }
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

function parseLine<T>(schema: z.ZodType<T>, line: string, refuse: Refuse): T {
  const checked = validateData(schema, parseJson(line, refuse))
  if (checked.ok) return checked.value
  return refuse(
    ...checked.problems.map(({ path, says }) => (path.length === 0 ? says : `${formatPath(path)}: ${says}`)),
  )
}

function parseJson(line: string, refuse: Refuse): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return refuse("expected a line of a recording, which is one JSON object")
  }
}

function parseMove(
  line: RoundLine,
  cluster: ClusterShape,
  refuse: Refuse,
): LockstepMove & Pick<RecordedRound, "answers"> {
  const { server, requests, errors = {} } = line
  const unasked = Object.keys(errors).find((topic) => ofTopic(requests, topic) === undefined)
  if (unasked !== undefined) return refuse(`errors.${unasked}: expected a request for this topic, found none`)
  if (requests !== undefined && server === undefined) {
    const answers = Object.keys(requests).map((topic) => [topic, ofTopic(errors, topic) ?? "NONE"])
    return { requests, answers: Object.fromEntries(answers) }
  }
  if (requests !== undefined || server === undefined) return refuse("expected either `server` or `requests`")
  const most = server.role === "broker" ? cluster.brokers : cluster.quorum
  return server.id <= most ? { server } : refuse(`server.id: expected at most ${most}, found ${server.id}`)
}
