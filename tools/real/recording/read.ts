// Reads a recording, validates each line, and expands the stored changes into whole rounds.

import { applyChanges, ofTopic, type RecordedTopics } from "../../../src/driver/instance/changes.ts"
import type {
  ClusterShape,
  KafkaRecording,
  LockstepMove,
  RecordedRound,
} from "../../../src/driver/instance/recording.ts"
import { findFormatProblem } from "../../../src/formats/stored/formats.ts"
import {
  parseJson,
  parseLine,
  type Refuse,
  readRecordingText,
  refuseAt,
} from "../../../src/formats/stored/recording-lines.ts"
import { partAt } from "../../../src/support/validate.ts"
import { headLine, type RoundLine, roundLine } from "./lines.ts"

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
    // `refuse` throws an error at this line of the file. The rounds begin at line 2.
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
