import { expect, test } from "vitest"
import { formatMermaid } from "../../../formats/picture/mermaid.ts"
import { renderSvg } from "../../../formats/picture/svg.ts"
import type { NodeEvent, NodeStatus, NodeTimelineRow } from "../../protocol/node-types.ts"
import type { SentMessage } from "../simulate/moving-messages.ts"
import type { EventRecord } from "../simulate/simulation.ts"
import { drawNodeDiagram } from "./diagram.ts"
import { buildNodeTimeline, formatNodeTimeline } from "./timeline.ts"

type Delivery = EventRecord["deliveries"][number]

const follower: NodeStatus = { role: "follower", epoch: 1, committed: [] }

function delivery(label: string, sentIn: number, { from = 1, isRepeat = false } = {}): Delivery {
  return { message: { label, type: label.split(" ")[0], from, to: 3, sentIn } as SentMessage, isRepeat }
}

const newEvent = (id: number, op: NodeEvent["op"] = "wait"): NodeEvent => ({ id, op, node: 3, peers: [1] })

function record(event?: NodeEvent, deliveries: Delivery[] = [], statuses = [follower]): EventRecord {
  const empty = { winners: [], begun: [], finished: [], held: [], stuck: [], asked: [], ticked: new Set() }
  return { ...empty, event, deliveries, statuses } as unknown as EventRecord
}

/** The sentences of the third event, whose id is 30. */
const tell = (op: NodeEvent["op"], deliveries: Delivery[]): string | undefined =>
  buildNodeTimeline([record(), record(newEvent(10)), record(newEvent(20)), record(newEvent(30, op), deliveries)])[3]
    ?.event

test("late and repeated messages are named in any event", () => {
  const fresh = Array.from({ length: 4 }, () => delivery("append", 30))
  const some = [delivery("vote 2", 10), delivery("append", 20, { isRepeat: true }), ...fresh]
  const names =
    "vote 2 1→3 (event 1) late and append 1→3 (event 2) again. Nodes 1 and 3 exchange messages, up to append 1→3."
  expect(tell("flush", some)).toBe(`Delayed messages arrive: ${names}`)
  expect(tell("timeout", some)).toBe(`Node 3 times out. Earlier messages arrive: ${names}`)
  expect(tell("flush", [])).toBe("No delayed message arrives.")
})

test("a long list keeps its rare message and its last one", () => {
  const appends = Array.from({ length: 50 }, (_, at) => delivery(`append ${at}`, at < 9 ? 10 : 20))
  expect(tell("deliver", appends.toSpliced(20, 0, delivery("snapshot 7", 10, { from: 2 })))).toBe(
    "Node 3 receives append from 1 (49 messages, events 1 and 2) late, snapshot 7 from 2 (event 1) late and finally append 49 from 1 (event 2) late.",
  )
  const types = Array.from({ length: 50 }, (_, at) => delivery(`type${at}`, 10))
  expect(tell("flush", types)).toMatch(/type4 1→3 \(event 1\) late, 44 others and finally type49 /)
})

const timelineOf = (...rows: readonly Partial<NodeStatus>[][]): readonly NodeTimelineRow[] =>
  buildNodeTimeline(
    rows.map((nodes, id) =>
      record(
        id === 0 ? undefined : newEvent(id),
        [],
        nodes.map((status) => ({ ...follower, ...status })),
      ),
    ),
  )

test("the table shows the texts that change, and who is recovering", () => {
  const log = "entry ".repeat(40)
  const timeline = timelineOf(
    [{ text: "empty" }, { text: "empty" }],
    [{ text: "empty" }, { text: "a\n\u001b[2J", recovering: true }],
    [{ text: `${log}old` }, {}],
    [{ text: `${log}new` }, {}],
  )
  const lines = formatNodeTimeline(timeline, 120).map((line) => line.trim().replaceAll(/ +/g, " "))
  expect(lines.slice(1, 7)).toEqual([
    "At the start F1 [] F1 []",
    "nodes 1 and 2: empty",
    "1 Time passes at 1 for 1 tick. Node 2 is recovering. F1 [] F1* []",
    "node 2: a\\u000a\\u001b[2J",
    "2 Time passes at 1 for 1 tick. Node 2 has recovered. F1 [] F1 []",
    `node 1: ${log.slice(0, 89)}…`,
  ])
  expect(lines).toContain("node 2: (no text)")
  expect(lines.at(-3)).toMatch(/^node 1: ….{80,86}new$/)
  expect(lines.at(-1)).toContain("*: the node is recovering")
})

test("the diagrams show texts as text, and break a list between its values", () => {
  const committed = Array.from({ length: 11 }, (_, at) => 101 + at)
  const timeline = timelineOf(
    [{ text: "empty" }],
    [{ text: `<b>; \u001b${"x".repeat(70)}`, committed, recovering: true }],
  )
  const picture = drawNodeDiagram([newEvent(1)], timeline)
  const caption = { says: "A rule", isBroken: true, verdict: "✗ violated" }
  const svg = renderSvg(picture, caption)
  const textsOf = (look: string) =>
    [...svg.matchAll(new RegExp(`"${look}"[^>]*>(.*)</text>`, "g"))].map(([, text]) => text)
  expect(textsOf("small soft").slice(0, 3)).toEqual([
    "node 1: empty",
    "node 1: &#60;b&#62;;",
    `\\u001b${"x".repeat(33)}`,
  ])
  expect(textsOf("small middle").slice(1)).toEqual([
    "recovering",
    "follower 1",
    "[101,102,103,",
    "104,105,106,",
    "107,108,109,",
    "110,111]",
  ])
  expect(formatMermaid(picture, caption)).toMatch(/: node 1: empty\n.*: node 1: #60;b#62;#59;<br\/>#92;u001bx/s)
})
