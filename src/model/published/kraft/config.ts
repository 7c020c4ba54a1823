import * as z from "zod"
import { choice } from "../../choice.ts"

const count = (most: number) => z.int().min(0).max(most)

/**
 * The bounds of the published specification of KRaft, and its choices. The first value of each choice is the right one.
 */
export const kraftConfig = z
  .strictObject({
    servers: z.int().min(1).max(6).default(3).describe("The number of voters, with ids 1, 2, …"),
    values: count(9).default(1).describe("How many values clients write, each at most once: v1, v2, …"),
    maxElections: count(9).default(1).describe("How often servers can stand for election (MaxElections)."),
    maxRestarts: count(9)
      .default(0)
      .describe(
        "How often servers can restart (MaxRestarts). With one restart the specification violates its own invariant NoIllegalState.",
      ),
    quorum: choice(
      { majority: "current", half: "wrong" },
      "How many servers make a quorum. `majority`: more than half. `half`: half of them, rounded up, which is wrong.",
    ),
    votes: choice(
      { upToDate: "current", anyLog: "wrong" },
      "Which candidates get a vote. `upToDate`: those whose log does not end before the voter's. `anyLog`: also those that lack records, which is wrong.",
    ),
    fetchPosition: choice(
      { checked: "current", unchecked: "wrong" },
      "What a leader does with a fetch from a position that its log does not have. `checked`: it returns where the logs diverge. `unchecked`: it accepts the fetch, which is wrong.",
    ),
  })
  .readonly()

export type KraftConfig = z.output<typeof kraftConfig>
