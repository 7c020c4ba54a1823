import { expect, test } from "vitest"
import type { RuleViolation } from "../protocol/rules.ts"
import { QuorumHistory } from "./quorum-history.ts"

/** Follows words such as `write1`, `ack1` and `log12`. `begin` starts the read that `read12` ends. */
function findViolation(script: string): string | undefined {
  const history = new QuorumHistory()
  let start = history.beginRead()
  try {
    for (const [, op, digits = ""] of script.matchAll(/([a-z]+)(\d*)/g)) {
      const values = [...digits].map(Number)
      if (op === "begin") start = history.beginRead()
      else if (op === "read") history.endRead(start, 1, values)
      else if (op === "log") history.seeCommitted(1, values)
      else if (op === "write") history.beginWrite(Number(digits))
      else if (op === "repeat") history.allowRepeat(Number(digits))
      else history.endWrite(Number(digits), op === "ack" ? "acknowledged" : "rejected")
    }
    return undefined
  } catch (error) {
    return (error as RuleViolation).rule
  }
}

test.each([
  ["write1 ack1 write2 log21", "acknowledged-writes-survive", "write1 write2 ack1 log21"],
  ["write1 write2 log1 log2", "committed-logs-agree", "write1 write2 log12 log1"],
  ["write1 log1 reject1", "only-writes-are-committed", "write1 log1 ack1"],
  ["write1 write2 repeat2 log11", "only-writes-are-committed", "write1 repeat1 log11"],
  ["write1 ack1 begin read", "reads-are-linearizable", "write1 begin ack1 read"],
  ["write1 begin read1 begin read", "reads-are-linearizable", "write1 begin read1 read"],
  ["write1 write2 begin read1 log2", "reads-are-linearizable", "write1 write2 begin read1 log12"],
  ["write1 write2 log2 begin read1", "reads-are-linearizable", "write1 write2 log2 begin read"],
])("%s violates %s, unlike %s", (wrong, rule, right) => {
  expect([findViolation(wrong), findViolation(right)]).toEqual([rule, undefined])
})
