import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { listFiles } from "../../../test/helpers/project-files.ts"
import { packageRoot } from "../../support/package-root.ts"
import { readTrace } from "./read.ts"
import { buildTimeline, type TraceTimeline } from "./timeline.ts"
import { formatTimeline } from "./timeline-table.ts"

const plain = (text: string): string => text
const emphasis = { strong: plain, faint: plain, bad: plain }

function timelineIn(name: string): TraceTimeline {
  const { model, data } = readTrace(join(packageRoot, "traces", name), systems)
  const { steps, healing, loop, where = {} } = data
  return buildTimeline(model, { steps, healing, loop, where })
}

const story = (name: string, width: number): readonly string[] =>
  formatTimeline(timelineIn(name), { width, emphasis, isBroken: true })

const files = listFiles("traces", ".yaml")

describe("the story of a trace", () => {
  test("names what happened in words of Kafka, with the log of each broker", () => {
    expect(story("bugs/KIP-101.yaml", 120).join("\n")).toMatchInlineSnapshot(`
      "                                                                   broker 1  broker 2  broker 3  leader  epoch  acked
             at the start                                                empty     leads     empty     2       0
        1    broker 2 appends r1                                         empty     leads r1  empty     2       0
        2–6  brokers 1 and 3 replicate r1                                r1        leads r1  r1        2       0
        7    r1 is acknowledged                                          r1        leads r1  r1        2       0      r1
      ✗ 8    a preferred election starts for orders-0; broker 1 is       leads r1  r1        empty     1       1      r1
             elected leader of epoch 1 and has high watermark 0;
             brokers 2 and 3 follow broker 1 in epoch 1; broker 3
             truncates r1 from its log, back to its high watermark 0
        Unchanged: ISR 2,3,1 · min ISR 2 · controller 2"
    `)
  })

  test("has what happened to an ensemble, server by server", () => {
    expect(story("bugs/stale-acknowledgement.yaml", 80).join("\n")).toMatchInlineSnapshot(`
      "                                           server 1     server 2     server 3
             at the start                        follows 1:2  follows 1:2  leads 1:2
        1    server 3 proposes 1:3               follows 1:2  follows 1:2  leads 1:2
        2–3  server 1 logs 1:3 and sends ACK     follows 1:3  follows 1:2  leads 1:2
             1:3 to server 3
        4    server 3 receives ACK 1:3 from      follows 1:3  follows 1:2  leads 1:2
             server 1
        5    server 1 crashes                    down 1:3     follows 1:2  leads 1:2
        6    server 1 restarts and loads its     looks 1:3    follows 1:2  leads 1:2
             snapshot of 1:2 with 1:3 from its
             log
        7    server 1 follows server 3           follows 1:3  follows 1:2  leads 1:2
        8    server 3 finds server 1 at 1:3      follows 1:3  follows 1:2  leads 1:2
             (which it has not applied itself)
             and sends TRUNC 1:2, PROPOSAL 1:3
             and NEWLEADER to server 1
        9    server 1 receives TRUNC 1:2, drops  follows 1:2  follows 1:2  leads 1:2
             1:3 from its disk and rolls its
             tree back to 1:2
      ✗ 10   server 3 logs 1:3; 1:3 is           follows 1:2  follows 1:2  leads 1:3
             committed with the earlier ACK of
             server 1, although it is on the
             disk of server 3 only
        Columns left out: committed"
    `)
  })

  test("goes on after faults have stopped, up to where nothing more happens", () => {
    expect(story("bugs/KAFKA-13091.yaml", 80).join("\n")).toMatchInlineSnapshot(`
      "                                                       broker 1  broker 2  ISR
           at the start                                      empty     leads     2,1
        1  broker 2 appends r1                               empty     leads r1  2,1
        2  broker 1 is removed                               removed   leads r1  2,1
        Faults stop here. The system continues on its own:
        3  broker 2 tries to remove broker 1 from the ISR;   removed   leads r1  2
           broker 1 leaves the ISR
        4  broker 1 loses its session                        removed   leads r1  2
      ✗    nothing more happens                              removed   leads r1  2
        Unchanged: leader 2 · epoch 0 · controller 2"
    `)
  })

  test("shows what goes round forever", () => {
    const lines = story("bugs/KAFKA-10706.yaml", 120)
    expect(lines.join("\n")).toMatch(/\n {2}These steps repeat forever:\n {2}11 [^✗]*\n✗ 12 /)
  })

  test("fits a screen for every trace: each line within its width, and few of them up to 15 steps", () => {
    for (const file of files) {
      const trace = timelineIn(file)
      const last = [...trace.steps, ...trace.healing, ...trace.loop].at(-1)?.last ?? 0
      for (const width of [80, 120]) {
        const lines = formatTimeline(trace, { width, emphasis, isBroken: true })
        expect([file, lines.filter((line) => line.length > width)]).toEqual([file, []])
        expect([file, lines.filter((line) => line.startsWith("✗")).length]).toEqual([file, 1])
        // The servers that do not fit, and the names of the omitted columns, come below the steps.
        const below = lines.findIndex((line) =>
          /^ {16}(broker|controller|server|ZooKeeper) \d|Columns left out/.test(line),
        )
        // Two of its steps are whole elections, whose votes are the point of the trace.
        const hasElections = file === "bugs/skipped-voters.yaml"
        if (last <= 15 && !hasElections) expect([file, (below > 0 ? below : lines.length) <= 32]).toEqual([file, true])
      }
    }
  })
})
