import { diffTopics, ofTopic, type RecordedTopics } from "../../../src/driver/instance/changes.ts"
import type { KafkaRecording, RecordedRound } from "../../../src/driver/instance/recording.ts"
import { invariant } from "../../../src/support/errors.ts"
import { recordingFormat } from "./lines.ts"

/** A recording as JSON lines: the cluster, and then one line for each round. */
export function formatRecording({ cluster, seed, rounds }: KafkaRecording): string {
  const lines: object[] = [{ format: recordingFormat, cluster, seed }]
  let seen: RecordedTopics = {}
  for (const round of rounds) {
    lines.push(encodeRound(round, seen))
    seen = round.topics ?? seen
  }
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("")
}

function encodeRound(
  { server, requests, answers, topics, controller, quorumLeader, lockedOut }: RecordedRound,
  seen: RecordedTopics,
): object {
  const hasResponse = (topic: string): boolean => ofTopic(answers, topic) !== undefined
  invariant(Object.keys(requests ?? {}).every(hasResponse), "a recorded request has no response")
  const errors = Object.fromEntries(Object.entries(answers ?? {}).filter(([, answer]) => answer !== "NONE"))
  const observed = topics === undefined ? { unseen: true } : { changed: unlessEmpty(diffTopics(seen, topics)) }
  return { server, requests, errors: unlessEmpty(errors), ...observed, controller, quorumLeader, lockedOut }
}

const unlessEmpty = (record: object): object | undefined => (Object.keys(record).length === 0 ? undefined : record)
