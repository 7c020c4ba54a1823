// Classifies the error text in a Kafka history by what it says about the request. Each client library spells errors in
// its own way, so the text is reduced to a code or to lower-case words, and matched against the table in phrases.ts.

import { type KafkaErrorClass, spellings } from "./phrases.ts"

const patterns = spellings.map((one) => ({ ...one, pattern: new RegExp(`\\b(?:${one.phrases.join("|")})\\b`) }))

/** A history has few different errors, but each may name another partition or time. */
const remembered = new Map<string, KafkaErrorClass | undefined>()
const rememberedMax = { texts: 1000, characters: 2000 } as const

/** What the text of an error says of its request, in the spelling of any common client. None if it is not known. */
export function classifyError(text: string): KafkaErrorClass | undefined {
  if (remembered.has(text)) return remembered.get(text)
  const meaning = lookUp(text)
  if (remembered.size === rememberedMax.texts) remembered.clear()
  if (text.length <= rememberedMax.characters) remembered.set(text, meaning)
  return meaning
}

function lookUp(text: string): KafkaErrorClass | undefined {
  const code = parseCode(text)
  if (code !== undefined) return classifyCode(code)
  const words = splitWords(text)
  return patterns.find(({ pattern }) => pattern.test(words))?.meaning
}

/** Only a text such as `6` or `error code: 6` is a code. A number in a sentence could be anything. */
function parseCode(text: string): number | undefined {
  const code = /^(?:kafka|error|err|code|[ _:=[]){0,9}(-?\d{1,3})\]?$/i.exec(text)?.[1]
  return code === undefined ? undefined : Number(code)
}

/** librdkafka numbers its own errors from -200 to -100. They are `open`, which means that the request may have taken effect. */
function classifyCode(code: number): KafkaErrorClass | undefined {
  return code >= -200 && code <= -100 ? "open" : patterns.find(({ codes }) => codes.includes(code))?.meaning
}

/** `NotLeaderOrFollower`, `NOT_LEADER_OR_FOLLOWER` and `:not-leader-or-follower` have the same words. */
function splitWords(text: string): string {
  return text
    .replace(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, " ")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, " ")
    .trim()
}
