import { describe, expect, test } from "vitest"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { type ZooKeeperBehaviour, zooKeeperBehaviour } from "../behaviour/index.ts"
import { type ZooKeeperConfig, zooKeeperConfig } from "../config.ts"
import { zooKeeper } from "../model.ts"
import type { ZooKeeperState } from "../state.ts"
import { type Elector, newElection, processNotification, replyTo } from "./election.ts"
import type { Notification } from "./messages.ts"
import type { Election, Vote } from "./state.ts"

const behaviour = (given: Partial<ZooKeeperBehaviour> = {}): ZooKeeperBehaviour =>
  zooKeeperBehaviour.parse({ grain: "server", ...given })
const vote = (leader: number, zxid = 10, epoch = 1): Vote => ({ leader, zxid, epoch })
const elector = (id: number, servers = 3, given: Partial<ZooKeeperBehaviour> = {}): Elector => ({
  id,
  own: vote(id),
  ensemble: { servers, clients: [], behaviour: behaviour(given) },
})
const looking = (leader: number, round = 1, zxid = 10): Notification => ({
  state: "looking",
  round,
  vote: vote(leader, zxid),
})
const settled = (state: "following" | "leading", leader: number, round = 1): Notification => ({
  state,
  round,
  vote: vote(leader),
})
type Arrival = readonly [from: number, notification: Notification]
const receiving = (who: Elector, from: Election, ...arrivals: readonly Arrival[]) =>
  arrivals.reduce((outcome, [from, one]) => processNotification(who, outcome.election, from, one), {
    election: from,
    isVoteNew: false,
    found: null,
  } as ReturnType<typeof processNotification>)

describe("a looking server", () => {
  const one = elector(1)
  const start = newElection(one, 1, null)

  test("adopts a better vote, announces it, and waits once a quorum has it", () => {
    const { election, isVoteNew } = receiving(one, start, [2, looking(2)])
    expect(election).toMatchObject({ vote: { leader: 2 }, isDecided: true })
    expect(isVoteNew).toBe(true)
  })

  test("counts a worse vote, and keeps its own", () => {
    const two = elector(2)
    const { election, isVoteNew } = receiving(two, newElection(two, 1, null), [1, looking(1)])
    expect(election).toMatchObject({ vote: { leader: 2 }, received: { 1: { vote: { leader: 1 } } }, isDecided: false })
    expect(isVoteNew).toBe(false)
  })

  test("that has a quorum for its vote adopts a better one and ignores everything else", () => {
    const decided = receiving(one, start, [2, looking(2)]).election
    expect(receiving(one, decided, [3, looking(1)]).election).toBe(decided)
    expect(receiving(one, decided, [3, looking(1, 7)]).election).toBe(decided)
    expect(receiving(one, decided, [3, looking(3)]).election).toMatchObject({ vote: { leader: 3 }, isDecided: true })
  })

  test("enters a later round with the better vote, and forgets the votes received before", () => {
    const three = elector(3)
    const { election, isVoteNew } = receiving(three, newElection(three, 1, null), [1, looking(1)], [2, looking(2, 4)])
    expect(election.received).toEqual({ 2: looking(2, 4), 3: looking(3, 4) })
    expect([election.round, election.vote?.leader, isVoteNew]).toEqual([4, 3, true])
  })

  test("ignores an earlier round, but replies with its own", () => {
    const late = newElection(one, 3, null)
    expect(receiving(one, late, [2, looking(2)]).election).toBe(late)
    expect(replyTo(one.ensemble, "looking", late, 2, looking(2))).toEqual(looking(1, 3))
    expect(replyTo(one.ensemble, "looking", late, 2, looking(2, 3))).toBeNull()
  })

  test("ignores observers", () => {
    expect(receiving(one, start, [4, looking(3)]).election).toBe(start)
  })

  test("needs three votes of five, or two of three", () => {
    const of5 = elector(1, 5)
    expect(receiving(of5, newElection(of5, 1, null), [5, looking(5)]).election.isDecided).toBe(false)
    expect(receiving(of5, newElection(of5, 1, null), [5, looking(5)], [4, looking(5)]).election.isDecided).toBe(true)
  })
})

describe("servers that follow or lead", () => {
  const two = elector(2)
  const start = newElection(two, 5, null)

  test("are joined in their round once the leader itself has said that it leads", () => {
    expect(receiving(two, start, [1, settled("following", 3)]).found).toBeNull()
    const { found, election } = receiving(two, start, [3, settled("leading", 3)], [1, settled("following", 3)])
    expect(found).toMatchObject({ round: 1, vote: { leader: 3 } })
    expect(election.received).toEqual({ 2: looking(2, 5) })
  })

  test("count together with the votes of their round", () => {
    const voted = receiving(two, start, [3, looking(3, 5)], [3, settled("leading", 3, 5)])
    expect(voted.election.isDecided).toBe(true)
    const undecided = { ...voted.election, isDecided: false }
    expect(receiving(two, undecided, [3, settled("leading", 3, 5)]).found).toMatchObject({ round: 5 })
  })

  test("make the server that they follow a leader only in its own round; with ZOOKEEPER-1514 in any", () => {
    const followers: readonly Arrival[] = [
      [1, settled("following", 2)],
      [3, settled("following", 2)],
    ]
    expect(receiving(two, start, ...followers).found).toBeNull()
    expect(receiving(two, newElection(two, 1, null), ...followers).found).not.toBeNull()
    const was = elector(2, 3, { leaderRound: "ignored" })
    expect(receiving(was, start, ...followers).found).toMatchObject({ round: 1 })
  })

  test("must have found the leader in the same epoch; with ZOOKEEPER-1732 also in the same round", () => {
    const apart: readonly Arrival[] = [
      [3, settled("leading", 3, 2)],
      [1, settled("following", 3, 1)],
    ]
    expect(receiving(two, start, ...apart).found).not.toBeNull()
    expect(receiving(elector(2, 3, { sameVotes: "whole" }), start, ...apart).found).toBeNull()
    const other: Notification = { state: "following", round: 2, vote: vote(3, 10, 2) }
    expect(receiving(two, start, [3, settled("leading", 3, 2)], [1, other]).found).toBeNull()
  })

  test("may name different epochs within the server's own round", () => {
    const inLaterEpoch: Notification = { state: "leading", round: start.round, vote: vote(3, 10, 2) }
    expect(receiving(two, start, [3, inLaterEpoch], [1, settled("following", 3, start.round)]).found).not.toBeNull()
  })

  test("with ZOOKEEPER-3537, a leader of another round counts in this one", () => {
    const arrivals: readonly Arrival[] = [
      [3, { ...settled("leading", 3, 4), vote: vote(3, 10, 0) }],
      [3, looking(3, 5)],
    ]
    const foundBy = (who: Elector) => {
      const { election } = receiving(who, newElection(who, 5, null), ...arrivals)
      return receiving(who, { ...election, isDecided: false }, [1, settled("following", 3, 5)]).found
    }
    expect(foundBy(two)).toBeNull()
    expect(foundBy(elector(2, 3, { leaderHeard: "ever" }))).not.toBeNull()
  })

  test("reply to looking servers with their leader, and to observers in any case", () => {
    const concluded: Election = { ...start, vote: vote(3) }
    expect(replyTo(two.ensemble, "following", concluded, 1, looking(1))).toEqual(settled("following", 3, 5))
    expect(replyTo(two.ensemble, "following", concluded, 1, settled("following", 3))).toBeNull()
    const observer: Notification = { state: "observing", round: 1, vote: null }
    expect(replyTo(two.ensemble, "following", concluded, 4, observer)).toEqual(settled("following", 3, 5))
  })
})

test("with ZOOKEEPER-975, an election ends when every server has voted, whoever for", () => {
  const was = elector(3, 3, { electionEnd: "everybody" })
  const votes: readonly Arrival[] = [
    [1, looking(2)],
    [2, looking(2)],
  ]
  expect(receiving(was, newElection(was, 1, null), ...votes).election).toMatchObject({
    vote: { leader: 3 },
    isDecided: true,
  })
  expect(receiving(elector(3), newElection(elector(3), 1, null), ...votes).election.isDecided).toBe(false)
})

describe("an ensemble", () => {
  const model = (servers: number, given: Partial<ZooKeeperConfig["budgets"]>) =>
    zooKeeper(
      zooKeeperConfig.parse({
        servers,
        clients: 0,
        zookeeper: { grain: "server", newLeaderSteps: "atOnce", snapshotTransfer: "atOnce", lateAnswers: "dropped" },
        budgets: { serverCrashes: 0, writes: 0, ...given },
      }),
    )
  const crash = (server: number) => ["CrashServer", { server }] as const
  const leave = (server: number) => ["LearnerLeaves", { server }] as const
  const tell = (from: number, to: number) => ["HandleNotification", { from, to }] as const
  const conclude = (server: number) => ["ConcludeElection", { server }] as const
  const states = ({ peers }: ZooKeeperState) => Object.values(peers).map(({ state }) => state)

  test("two of three elect the one with the larger number, and the third joins them", () => {
    const three = model(3, { serverCrashes: 1 })
    const rivals = run(three, three.initial, crash(3), leave(1), leave(2))
    expect(rivals.peers[1]?.election.vote?.leader).toBe(1)
    expect(canRun(three, rivals, ...conclude(1))).toBe(false)
    const elected = run(three, rivals, tell(2, 1), tell(1, 2), conclude(2), conclude(1))
    expect(states(elected)).toEqual(["following", "leading", "looking"])
    const back = run(three, elected, ["RestartServer", { server: 3 }], tell(3, 1), tell(3, 2), tell(1, 3), tell(2, 3))
    expect(back.peers[3]).toMatchObject({ state: "following", leader: 2, election: { round: 2 } })
  })

  test("a server waits while another one in reach has a better vote, unless something is slow", () => {
    const three = model(3, { timeouts: 3 })
    const state = run(
      three,
      three.initial,
      ["LearnerTimesOut", { server: 1 }],
      ["LearnerTimesOut", { server: 2 }],
      ["LeaderStepsDown", { leader: 3 }],
      tell(2, 1),
    )
    expect(state.peers[1]?.election.isDecided).toBe(true)
    expect(canRun(three, state, ...conclude(1))).toBe(false)
    expect(states(run(three, state, ["ConcludeElectionEarly", { server: 1 }]))[0]).toBe("following")
  })

  test("two of four elect nobody, and neither do two of five", () => {
    for (const servers of [4, 5]) {
      const many = model(servers, { serverCrashes: servers - 2 })
      const alone = run(
        many,
        many.initial,
        ...[5, 4, 3].filter((id) => id <= servers).map(crash),
        leave(1),
        leave(2),
        tell(2, 1),
        tell(1, 2),
      )
      expect([conclude(1), conclude(2)].map((step) => canRun(many, alone, ...step))).toEqual([false, false])
    }
  })

  test("three of five do", () => {
    const five = model(5, { serverCrashes: 2 })
    const left = run(five, five.initial, crash(5), crash(4), leave(1), leave(2), leave(3))
    const elected = run(five, left, tell(3, 1), tell(3, 2), tell(1, 3), tell(2, 3), conclude(3))
    expect(elected.peers[3]?.state).toBe("leading")
  })
})
