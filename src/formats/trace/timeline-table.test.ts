import { expect, test } from "vitest"
import { formatTimeline } from "./timeline-table.ts"

const plain = (text: string) => text

test("a table shows the servers that do not fit beside the text, and names the other omitted columns", () => {
  const summary = (state: string) =>
    Object.fromEntries([...[1, 2, 3, 4, 5].map((id) => [`server ${id}`, `${state} ${id}`]), ["committed", state]])
  const step = { first: 1, last: 1, says: "all servers crash", summary: summary("down"), isMinor: false }
  const timeline = {
    start: summary("follows"),
    steps: [step],
    healing: [],
    loop: [],
    end: step.summary,
    isHealed: false,
  }
  const lines = formatTimeline(
    { ...timeline, subjects: [], place: "", reasons: [], legend: undefined },
    { width: 70, isBroken: true, emphasis: { strong: plain, faint: plain, bad: plain } },
  )
  expect(lines.slice(-4)).toEqual([
    "                server 4   server 5",
    "  at the start  follows 4  follows 5",
    "  after 1       down 4     down 5",
    "  Columns left out: committed",
  ])
})
