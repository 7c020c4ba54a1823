import { describe, expect, test } from "vitest"
import { ReplicatedRun, type Steps } from "../../../../test/helpers/clusters/replicated.ts"
import { transactionLog } from "../entries.ts"

const both = { partitions: ["orders-0", "payments-0"], result: "commit" }
const fetchesOf3: Steps = ["HandleFetchResponse", { follower: 3, partition: transactionLog }]

/** Broker 2 has the decision to commit and broker 3 lacks it. Both become the coordinator, one after the other. */
function twoFailovers(mode: "kraft" | "cluster", load: string) {
  const run = new ReplicatedRun(mode, {
    transactions: { load },
    budgets: { brokerCrashes: 2, transactionTimeouts: 1 },
  })
  run.do("BeginTransaction", both).settle("HandleEndTxn").settle(fetchesOf3)
  expect(run.log(2, transactionLog).at(-1)).toBe("PrepareCommit")
  expect(run.log(3, transactionLog).at(-1)).toBe("Ongoing")
  const held: Steps[] = [fetchesOf3, "ShrinkIsr", "HandleEndTxn", ["AppendMarker", { call: "marker2/app/payments-0" }]]
  run.do("CrashBroker", { broker: 1 }).settle(...held)
  run.do("CrashBroker", { broker: 2 }).settle(...held)
  run.do("RestartBroker", { broker: 1 }).settle("HandleEndTxn")
  return run.do("TimeOutTransaction").settle()
}

describe.each(["kraft", "cluster"] as const)("in the model %s", (mode) => {
  test("two failovers tear a transaction", () => {
    const run = twoFailovers(mode, "toLogEnd")
    expect(run.log(3, "orders-0")).toEqual(["t1", "commit", "abort"])
    expect(run.log(3, "payments-0")).toEqual(["t1", "abort"])
    expect(run.broken()).toContain("one-outcome")
  })

  test("the same failovers abort all of it if a coordinator waits for its high watermark", () => {
    const run = twoFailovers(mode, "committed")
    expect([run.log(3, "orders-0"), run.log(3, "payments-0")]).toEqual(Array(2).fill(["t1", "abort"]))
    expect(run.broken()).toEqual([])
  })

  test("the next coordinator finishes a committed decision", () => {
    const run = new ReplicatedRun(mode, { budgets: { brokerCrashes: 1 } })
    run.do("BeginTransaction", both).settle("AppendMarker").do("CrashBroker", { broker: 1 })
    expect(run.state.coordinators[1]).toBeNull()
    expect(Object.values(run.state.calls).filter(Boolean)).toEqual([])
    expect(run.settle().log(2, transactionLog).at(-1)).toBe("CompleteCommit")
    expect(run.log(3, "payments-0")).toEqual(["t1", "commit"])
  })

  test("a coordinator writes nothing while its ISR is below min.insync.replicas", () => {
    const run = new ReplicatedRun(mode, {
      transactions: { stateTopic: { startIndex: 1 } },
      budgets: { brokerCrashes: 2 },
    })
    run.do("CrashBroker", { broker: 1 }).do("CrashBroker", { broker: 2 }).settle().do("BeginTransaction", both).settle()
    expect(run.log(3, transactionLog)).toEqual(["Empty"])
    expect(run.do("RestartBroker", { broker: 1 }).settle().log(3, transactionLog).at(-1)).toBe("CompleteCommit")
  })

  test("the coordinator's partition has no unclean election, even if the cluster allows them", () => {
    const pair = { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
    const run = new ReplicatedRun(mode, {
      kafka: { uncleanElection: "on", topics: { orders: pair } },
      transactions: { stateTopic: pair },
      budgets: { brokerCrashes: 2 },
    })
    run.do("CrashBroker", { broker: 2 }).settle().do("CrashBroker", { broker: 1 }).settle()
    const { replicas } = run.do("RestartBroker", { broker: 2 }).settle().state
    expect(replicas["2/orders-0"]?.leadership).toMatchObject({ isr: [2] })
    expect(replicas[`2/${transactionLog}`]?.leadership).toBeNull()
  })

  test("a transaction ends although one of its topics is deleted, and the next one aborts", () => {
    const run = new ReplicatedRun(mode, { budgets: { topicsDeleted: 1 } })
    expect(run.choices("DeleteTopic").map(({ topic }) => topic)).toEqual(["orders", "payments"])
    run.do("BeginTransaction", both).settle("HandleEndTxn").do("DeleteTopic", { topic: "payments" })
    expect(run.settle("HandleEndTxn").settle().log(1, transactionLog).at(-1)).toBe("CompleteCommit")
    expect(run.do("BeginTransaction", both).settle().log(3, "orders-0")).toEqual(["t1", "commit", "t2", "abort"])
  })

  test("an application commits its offsets to the replicas of __consumer_offsets", () => {
    const run = new ReplicatedRun(mode, { transactions: { application: "exactly-once", inputs: 1 } })
    expect(run.state.issued.transactions).toBe(0)
    run.settle()
    for (const broker of [1, 2, 3]) expect(run.log(broker, "__consumer_offsets-0").slice(-2)).toEqual(["t1", "commit"])
  })
})
