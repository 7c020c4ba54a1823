import { expect, test } from "vitest"
import { replay, retrace } from "../../../src/engine/index.ts"
import { withVoters } from "../../../test/helpers/clusters/kraft.ts"
import { resignedLeadersAreForgotten } from "./leaders.ts"

test("a follower may reject a binding vote in the epoch of a leader that has resigned", () => {
  const model = withVoters({ controllerStops: 2, electionTimeouts: 1 }, { preVoteAfterResignation: "granted" })
  const steps = [
    { action: "StopLeading", choice: { voter: 1 } },
    { action: "StandForElection", choice: { voter: 2 } },
    { action: "RequestVote", choice: { from: 2, to: 1 } },
    { action: "TimeOutEarly", choice: { voter: 3 } },
    { action: "RequestVote", choice: { from: 3, to: 1 } },
    { action: "RequestVote", choice: { from: 2, to: 1 } },
    { action: "AnnounceLeader", choice: { from: 2, to: 1 } },
    { action: "StopLeading", choice: { voter: 2 } },
    { action: "RequestVote", choice: { from: 3, to: 1 } },
  ]
  expect(replay(model, steps).states.at(-1)?.quorum[3]).toMatchObject({ role: "follower", leader: 2, epoch: 2 })
  expect(
    retrace(model, [resignedLeadersAreForgotten], { property: resignedLeadersAreForgotten.name, steps }),
  ).toBeUndefined()
})
