import { expect, test } from "vitest"
import { type ActionKind, action, type Happening, type Model } from "../../engine/index.ts"
import { buildTimeline } from "./timeline.ts"

interface Post {
  readonly letters: number
}

const arrow = { from: "clerk 1", to: "clerk 2", says: "letter" }

/** What each action is, what it does to the number of letters on their way, and what a timeline says of it. */
const deeds: Readonly<Record<string, readonly [ActionKind, number, Happening]>> = {
  Send: ["protocol", 1, { who: "clerk 1", does: "writes", isMinor: true }],
  Read: ["protocol", -1, { who: "clerk 2", does: "reads", isMinor: true, arrow }],
  Obey: ["protocol", -1, { who: "clerk 2", does: "obeys", arrow }],
  Chat: ["protocol", 0, { who: "clerk 3", does: "chats" }],
  Elect: ["protocol", 0, { who: "clerk 3", does: "is elected", isTurn: true }],
  Faint: ["fault", 0, { who: "clerk 3", does: "faints" }],
  Burn: ["fault", -1, { who: "the van", does: "burns" }],
}

function lines(steps: string, routine: { readonly isRoutine?: true } = {}): readonly string[] {
  const model: Model<Post> = {
    name: "post",
    initial: { letters: 0 },
    actions: Object.entries(deeds).map(([name, [kind, added]]) =>
      action<Post>(name, { kind, guard: () => true, effect: ({ letters }) => ({ letters: letters + added }) }),
    ),
    story: {
      summary: () => ({}),
      happenings: (_before, _after, step) => deeds[step.action]?.slice(2) as Happening[],
      messages: ({ letters }) => Array.from({ length: letters }, () => ({ ...arrow, name: "letter", ...routine })),
    },
  }
  const story = buildTimeline(model, {
    steps: steps.split(" ").map((name) => ({ action: name, choice: {} })),
    where: {},
  })
  return story.steps.map(({ says }) => says)
}

const sent = "clerk 1 sends a letter to clerk 2, but it is delayed"

test("a message is late only if a turn or a fault overtakes it", () => {
  expect(lines("Send Chat Obey")).toEqual(["clerk 3 chats", "clerk 2 obeys"])
  expect(lines("Send Faint Obey")).toEqual([
    sent,
    "clerk 3 faints",
    "clerk 2 receives the delayed letter of step 1 and obeys",
  ])
  expect(lines("Send Elect")).toEqual([sent, "clerk 3 is elected"])
})

test("of equal messages the oldest arrives first", () => {
  expect(lines("Send Elect Send Obey").at(-1)).toContain("letter of step 1")
})

test("a message that goes without an arrow is lost", () => {
  expect(lines("Send Burn").at(-1)).toBe("the van burns; clerk 2 misses the delayed letter of step 1")
})

test("a story shows a routine message only if it is out of date and has an effect", () => {
  const isTold = (steps: string): boolean => lines(steps, { isRoutine: true }).includes(sent)
  expect(["Send Elect Obey", "Send Elect Read Chat", "Send Faint Obey", "Send Elect"].map(isTold)).toEqual([
    true,
    false,
    false,
    false,
  ])
})
