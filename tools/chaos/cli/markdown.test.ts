import { expect, test } from "vitest"
import { formatBugReport } from "./markdown.ts"

test("a bug report has the facts, and the application's text stays in code blocks", () => {
  const markup = "```\n# @team <img>"
  const failure = {
    property: "at-least-once",
    says: markup,
    excerpt: ["````"],
    repeats: 1,
    reruns: 2,
    chart: { entries: [{ kind: "fault", at: 1.5, until: 3, says: "instance 1 is paused" }] },
    confirmation: {
      clients: ["sarama 1.60.1"],
      requests: [{ at: 1, source: "broker 1", line: markup }],
      control: { order: 4 },
    },
    replay: "quorate chaos --real",
    savedText: "{}",
  }
  const text = formatBugReport([failure as never], {
    release: "kafka-4.4.0",
    count: 3,
    settings: { "num.partitions": 2 },
  })
  for (const fact of [
    "kafka-4.4.0",
    "sarama 1.60.1",
    "num.partitions=2",
    "1.500 s  FAULT",
    "1 of 2 attempts",
    "4 checks",
    "--real",
  ])
    expect(text).toContain(fact)
  expect(text.replaceAll(/^(`{3,})\w+\n.*?\n\1`*$/gms, "")).not.toMatch(/@team|<img>|```/)
})
