import * as quorate from "quorate"
import { applyStep, committedEntries, defineScenario, enabledSteps, simulate, votersOf, votesOf } from "quorate"
import { expect, test } from "vitest"

test("observers do not vote, so a commit needs two of three voters", () => {
  const setup = { model: "zookeeper", config: { servers: 3, zookeeper: { observers: 2 } } } as const
  const ensemble = simulate(setup, ["crash 4", "crash 5", "crash 1", "write"])
  expect(votersOf(ensemble)).toEqual([1, 2, 3])
  expect(votesOf(ensemble).map(({ isVoter }) => isVoter)).toEqual([true, true, true, false, false])
  expect(committedEntries(ensemble).at(-1)?.storedOn).toEqual([2, 3])
})

test("a server of weight 0 does not vote", () => {
  const zookeeper = { groups: [[1, 2, 3]], weights: { 2: 0 } }
  expect(votersOf(simulate({ model: "zookeeper", config: { zookeeper } }))).toEqual([1, 3])
})

test("a new list of members counts once the leader has it", () => {
  const first = simulate({ model: "zookeeper" }, ["set-members 4 1 2 3 4"])
  expect(votersOf(first)).toEqual([1, 2, 3])
  const all = simulate(
    { model: "zookeeper" },
    [4, 1, 2, 3].map((id) => `set-members ${id} 1 2 3 4` as const),
  )
  expect(votersOf(all)).toEqual([1, 2, 3, 4])
})

test("a spare controller votes once it is added, and a removed one no more", () => {
  const { model } = defineScenario({
    model: "kraft",
    otherBudgets: 0,
    config: { kraft: { grain: "voters", controllers: 3 }, budgets: { voterChanges: 2 } },
  })
  let state = model.initial
  function change(action: "AddVoter" | "RemoveVoter", voter: number): void {
    const before = votersOf(state)
    state = applyStep(model, state, { action, choice: { voter } }) ?? expect.unreachable()
    expect(votersOf(state)).toEqual(before)
    fetchAll()
  }
  function fetchAll(): void {
    const findFetch = () => enabledSteps(model, state).find(({ action }) => action === "FetchMetadataLog")
    for (let fetch = findFetch(); fetch !== undefined; fetch = findFetch())
      state = applyStep(model, state, fetch) ?? expect.unreachable()
  }
  fetchAll()
  expect(votesOf(state).map(({ isVoter }) => isVoter)).toEqual([true, true, true, false])
  change("AddVoter", 4)
  expect(votersOf(state)).toEqual([1, 2, 3, 4])
  change("RemoveVoter", 2)
  expect(votersOf(state)).toEqual([1, 3, 4])
})

const cluster = simulate({ model: "kraft", config: { kraft: { controllers: 3 } } }, ["write"])

test.for([
  ["brokersOf"],
  ["brokerEpochOf", 1],
  ["committedMetadata"],
  ["replicaOf", { partition: "orders-0", topicId: 1 }, 1],
  ["partitionsOf"],
  ["leaderOf", "orders-0"],
  ["isrOf", "orders-0"],
  ["logOf", "orders-0", 1],
  ["committedRecords", "orders-0"],
  ["acknowledgedRecords", "orders-0"],
  ["votesOf"],
  ["votersOf"],
  ["quorumLogOf", 1],
  ["committedEntries"],
  ["sessionsOf"],
] as const)("%s takes a simulation, and names a wrong argument", ([name, ...rest]) => {
  const read = (given: unknown): unknown => Reflect.get(quorate as object, name)(given, ...rest)
  expect(read(cluster)).toEqual(read(cluster.state))
  for (const wrong of [undefined, "orders-0", cluster.result, cluster.history, cluster.setup])
    expect(() => read(wrong)).toThrow(`${name}: expected a state or a simulation`)
})

test("a reader of brokers refuses an ensemble, and modelRun a setup", () => {
  expect(() => quorate.brokersOf(simulate({ model: "zookeeper" }) as never)).toThrow(
    "brokersOf: this model has no Kafka",
  )
  expect(() => quorate.modelRun({ model: "kraft" } as never)).toThrow("found a setup")
})
