import { invariant } from "../../../support/errors.ts"
import { changesBetween, ofTopic, type Topics } from "./changes.ts"
import { tapeFormat } from "./lines.ts"
import type { Round, Tape } from "./tape.ts"

/** A recording as JSON lines: the cluster, and then one line for each round. */
export function tapeText({ cluster, seed, rounds }: Tape): string {
  const lines: object[] = [{ format: tapeFormat, cluster, seed }]
  let seen: Topics = {}
  for (const round of rounds) {
    lines.push(lineOf(round, seen))
    seen = round.topics ?? seen
  }
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("")
}

function lineOf({ server, requests, answers, topics, controller, lockedOut }: Round, seen: Topics): object {
  const isAnswered = (topic: string): boolean => ofTopic(answers, topic) !== undefined
  invariant(Object.keys(requests ?? {}).every(isAnswered), "a recorded request has no response")
  const errors = Object.fromEntries(Object.entries(answers ?? {}).filter(([, answer]) => answer !== "NONE"))
  const observed = topics === undefined ? { unseen: true } : { changed: unlessEmpty(changesBetween(seen, topics)) }
  return { server, requests, errors: unlessEmpty(errors), ...observed, controller, lockedOut }
}

const unlessEmpty = (record: object): object | undefined => (Object.keys(record).length === 0 ? undefined : record)
