import { expect, test } from "vitest"
import { formatSentence } from "./sentence.ts"

test.each([
  [["broker 1", "copies r1"], ["broker 3", "copies r1"], "brokers 1 and 3 copy r1"],
  [["broker 1", "crashes"], ["broker 2", "crashes"], "brokers 1 and 2 crash"],
  [["server 2", "logs 1:3"], ["server 2", "applies 1:3"], "server 2 logs and applies 1:3"],
  [
    ["broker 1", "is elected leader"],
    ["broker 2", "follows broker 1"],
    "broker 1 is elected leader; broker 2 follows broker 1",
  ],
  [["broker 1", "cuts r1 off its log"], ["broker 2", "cuts r1 off its log"], "brokers 1 and 2 cut r1 off their log"],
  [["r1", "is acknowledged"], ["r2", "is acknowledged"], "r1 and r2 are acknowledged"],
  [
    ["broker 1", "follows broker 2"],
    ["broker 1", "cuts r1 off its log"],
    "broker 1 follows broker 2 and cuts r1 off its log",
  ],
])("%s and %s: %s", (...all) => {
  const happenings = all.slice(0, -1).map(([who = "", does = ""]) => ({ who, does }))
  expect(formatSentence(happenings)).toBe(all.at(-1))
})
