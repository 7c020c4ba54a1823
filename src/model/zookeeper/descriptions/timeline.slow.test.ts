import { readdirSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { systems } from "../../../../properties/systems.ts"
import { readTrace } from "../../../formats/trace/read.ts"
import { buildTimeline, type TraceTimeline } from "../../../formats/trace/timeline.ts"
import { formatWhere } from "../../../formats/trace/where.ts"
import { packageRoot } from "../../../support/package-root.ts"

const folder = join(packageRoot, "traces")

function storyIn(file: string): TraceTimeline {
  const { model, data, property } = readTrace(join(folder, file), systems)
  return buildTimeline(model, { ...data, where: data.where ?? {}, property: property.name })
}

/** Each line with the number of its last step, and then the place and the reasons. */
function told(bug: string): string {
  const { steps, healing, place, reasons } = storyIn(`bugs/${bug}.yaml`)
  return [...[...steps, ...healing].map(({ last, says }) => `${last}. ${says}`), place, ...reasons].join("\n")
}

describe("the story of an ensemble", () => {
  test("shows that a server stores an epoch before its history, and then wins by that epoch", () => {
    expect(told("ZOOKEEPER-4643").split("\n").slice(-6)).toEqual([
      "13. server 1 receives NEWLEADER, stores 2 as its current epoch before 1:3 is on its disk and has not responded yet",
      "14. server 3 stops leading without a majority and applies 1:3",
      "15. server 1 crashes and loses 1:3 before it is logged",
      "16. server 1 restarts",
      "17. server 1 wins the election with (epoch 2, 1:2) against server 3 (epoch 1, 1:3) " +
        "and begins epoch 3; server 3 follows server 1 and accepts epoch 3",
      "Server 1 leads without transaction 1:3, which is committed.",
    ])
  })

  test("has the accepted epoch, the current one and the memory of a server where they differ from its disk", () => {
    const column = (bug: string): ReadonlySet<string | undefined> =>
      new Set(storyIn(`bugs/${bug}.yaml`).steps.map(({ summary }) => summary["server 1"]))
    expect([...column("ZOOKEEPER-4643")].slice(1, 3)).toEqual(["follows 1:2 a2", "follows 1:2 e2"])
    expect(column("ZOOKEEPER-3642")).toContain("looks 1:2 m1:3")
  })

  test("has a column for the clients that the property is about", () => {
    expect(storyIn("bugs/CURATOR-696.yaml").end).toMatchObject({ "client 1": "has lock", "client 2": "has lock" })
  })

  test.each([
    [
      "when a late message was sent",
      "ZOOKEEPER-417",
      /^2\. .*REQUEST \(for client 1\) to server 3, but it is delayed$/m,
    ],
    ["when it arrives", "ZOOKEEPER-417", /^10\. server 3 receives the delayed REQUEST of step 2, proposes 1:4/m],
    ["the votes that a server counts", "ZOOKEEPER-975", "counts only the vote of server 3 as a quorum"],
    ["the last vote that a leader counts", "ZOOKEEPER-1514", /^8\. .* in round 1 with the votes of servers 1 and 2$/m],
    ["that a leader is behind its learner", "truncated-commit", "at 1:3 (which it has not applied itself)"],
    ["the epoch that a leader proposes", "ZOOKEEPER-1343", "(accepted epoch 2) from server 1 and proposes epoch 2"],
    ["an acknowledgement without a disk", "stale-acknowledgement", "1:3 is committed with the earlier ACK of server 1"],
    ["what a leader does not send", "ZOOKEEPER-2418", "finds server 3 at 1:2, leaves out the committed 1:3"],
    ["a transaction that only a learner has", "ZOOKEEPER-1154", "finds server 3 at 1:3 (not in its own log)"],
    ["what a replay gets wrong", "ZOOKEEPER-1046", "the replay leaves /nodes with child counter 1 instead of 2"],
    ["what a truncation leaves", "kept-transaction", "goes back to 1:3 but keeps 1:4 in its log and its tree"],
    ["what a disk loses", "ZOOKEEPER-2872", "drops 1:3 from its disk"],
    ["a write that is one step", "CURATOR-696", "writes 1:5 (close session 0:1 and delete /nodes/lock)"],
    ["why a leader steps down", "ZOOKEEPER-2307", "1. server 3 stops leading at the last zxid of its epoch"],
    ["that a start fails", "ZOOKEEPER-2307", "21. server 2 checks its disk and refuses to start"],
    ["who stays with a leader", "ZOOKEEPER-1294", "no majority follows it.\nIt is observed by server 3"],
    ["why a server waits", "ZOOKEEPER-2164", "Its own vote has not reached servers 2 and 3."],
  ])("says %s", (_, bug, words) => {
    expect(told(bug)).toMatch(words)
  })

  test("says in a sentence where each property is violated", () => {
    const files = readdirSync(join(folder, "zookeeper")).filter((file) => file.endsWith(".yaml"))
    for (const file of files) {
      const { where = {} } = readTrace(join(folder, "zookeeper", file), systems).data
      const { place } = storyIn(join("zookeeper", file))
      expect(place, file).not.toBe(formatWhere(where))
      expect(place, file).not.toMatch(/undefined|NaN|\b\d{7}/)
    }
  })
})
