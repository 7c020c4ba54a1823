import { expect, test } from "vitest"
import { append, newPartition } from "../state.ts"
import { matchStableOffset } from "./isolation.ts"

const record = { key: null, value: "r", headers: [], time: 0 }

test.each([
  ["open", 0, [1]],
  ["open", 2, [1, 2]],
  ["committed", 2, [4, 5]],
] as const)(
  "with a transaction at 1 and 2 that is %s, and the start %i, the last stable offset is %j",
  (outcome, start, right) => {
    const partition = newPartition(0)
    append(partition, 0, [record])
    append(partition, 1, [record, record], { outcome })
    append(partition, 3, [record])
    partition.start = start
    expect([0, 1, 2, 3, 4, 5].filter((offset) => matchStableOffset(partition).allows(offset, {}))).toEqual(right)
  },
)
