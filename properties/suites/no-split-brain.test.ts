import { always, assertRuns, clusterRuns, votesOf } from "quorate"
import { test } from "vitest"
import { oneBroker, type State, testRaces } from "./races.ts"
import { basic, expectCaught, faultsAndTopicChanges, parameters } from "./runs.ts"

const noSplitBrain = always<State>({
  name: "no-split-brain",
  says: "No two servers of the quorum lead in the same epoch",
  broken(state) {
    const leaders = votesOf(state).filter(({ isLeader }) => isLeader)
    const epochs = new Set(leaders.map(({ epoch }) => epoch))
    return epochs.size < leaders.length ? { leaders } : null
  },
})

const withFourServers = (electionQuorum: "majority" | "half") =>
  clusterRuns(
    {
      model: "cluster",
      extends: "recommended",
      config: { zookeeper: { servers: 4, electionQuorum } },
      properties: [noSplitBrain, "no-split-brain-in-zookeeper"],
    },
    { ...basic, weights: { "crash-zookeeper": 10, "delete-topic": 2 } },
  )

test("ZooKeeper: no epoch has two leaders", () => {
  assertRuns(withFourServers("majority"), { ...parameters(25), cover: faultsAndTopicChanges })
})

test("ZooKeeper twin: half of the servers elect a leader", () => {
  expectCaught(() => assertRuns(withFourServers("half"), parameters(25)), "no-split-brain", 25)
})

// Two candidates must stand at the same time, which no settled cluster does. Without pre-votes, as before Kafka 4.0, they meet more often.
testRaces({
  says: "no epoch has two leaders",
  property: noSplitBrain,
  config: {
    kafka: oneBroker,
    kraft: { preVote: "off" },
    prompt: ["clients", "control", "fetches", "checkpoints"],
    budgets: { controllerCrashes: 2, electionTimeouts: 4 },
  },
  bug: ["a controller votes twice in one epoch", { kraft: { votes: "twice" } }],
  options: { strategy: "races", depth: 40 },
  runs: 40,
})
