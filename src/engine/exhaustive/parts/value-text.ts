// Converts the value of a component to text and back, for other threads and for checkpoints. Besides JSON data, a
// component can hold two marks: `absent` if the state lacks it, and `splitUp` if its parts are components of their own.

import { deepFreeze } from "../../data.ts"
import { absent, splitUp } from "../../memo/place.ts"

/** Texts for the two marks that are not data. Neither is valid JSON, so no value has the same text. */
const marks = { absent: "absent", splitUp: "split up" } as const

/** Keys keep their order, so the model sees the same value in every thread. */
export function encodeValue(value: unknown): string {
  if (value === absent) return marks.absent
  return value === splitUp ? marks.splitUp : JSON.stringify(value)
}

export function decodeValue(text: string): unknown {
  if (text === marks.absent) return absent
  return text === marks.splitUp ? splitUp : deepFreeze(JSON.parse(text) as unknown)
}
