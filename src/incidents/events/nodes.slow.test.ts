import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { combined, compose, kraftNodes } from "../../../test/helpers/survive/operator-files.ts"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { quorate } from "../../../test/helpers/toy-io.ts"
import { simulate } from "../../index.ts"
import type { KraftCluster } from "../../model/kraft/index.ts"
import { packageRoot } from "../../support/package-root.ts"

const setupOf = (roles: string[], more = {}) => ({
  cluster: temporaryFile(
    "compose.yaml",
    compose(kraftNodes(roles, () => ({ KAFKA_DEFAULT_REPLICATION_FACTOR: 3, KAFKA_MIN_INSYNC_REPLICAS: 2, ...more }))),
  ),
})

const threeNodes = (more = {}) => setupOf([combined, combined, combined], more)
const written = { extends: "recommended", config: { kafka: { "process.roles": "broker,controller" } } }

const stateAfter = (setup: object, events: unknown[]) => simulate(setup as never, events as never).state as KraftCluster

/** The brokers and the controllers that run. */
function running(setup: object, events: unknown[]) {
  const { brokers, quorum } = stateAfter(setup, events)
  const ids = <T>(table: Record<number, T>, isUp: (one: T) => boolean) =>
    Object.entries(table).flatMap(([id, one]) => (isUp(one) ? id : []))
  return [ids(brokers, ({ status }) => status === "up").join(), ids(quorum, ({ isUp }) => isUp).join()]
}

const topicsWithoutDisks = (setup: object) =>
  stateAfter(setup, ["write", ["lose-disk 1", "lose-disk 2", "lose-disk 3"]]).metadataLog.versions.at(-1)?.metadata
    .topics

const outcomeOf = (setup: object, events: unknown[]) => simulate(setup as never, events as never).result.outcome

describe.each([
  ["a Compose file", threeNodes],
  ["process.roles", () => written],
])("combined nodes of %s", (_, setup) => {
  test.each(["crash 1", "stop 1", "crash-controller 1", "fail-disk 1", "remove-broker 1"])(
    "%s ends both roles",
    (event) => {
      expect(running(setup(), ["write", event])).toEqual(["2,3", "2,3"])
    },
  )

  test.each(["restart 1", "restart-controller 1", "lose-disk 1", "lose-tail 1"])("%s starts both roles", (event) => {
    expect(running(setup(), ["write", "crash 1", event])).toEqual(["1,2,3", "1,2,3"])
  })

  test("two crashes end the quorum, so nobody is elected", () => {
    expect(outcomeOf(setup(), ["write", "crash leader", "crash leader", "write acks=1"])).not.toBe("acknowledged")
  })

  test("a controlled shutdown hands over before its controller takes the quorum along", () => {
    const events = ["write", ["crash 1", "crash-controller 1"], ["stop 2", "crash-controller 2"], "write acks=1"]
    expect(outcomeOf(setup(), events)).toBe("acknowledged")
  })
})

test("the topics go with the last disk", () => {
  expect(topicsWithoutDisks(threeNodes())).toEqual({})
})

test("separate controllers outlive their brokers", () => {
  const setup = setupOf(["broker", "broker", "broker", "controller"])
  expect(outcomeOf(setup, ["crash 1", "crash 2", "write acks=1"])).toBe("acknowledged")
})

test("a broker halts only with its last log directory", () => {
  const setup = { ...threeNodes({ KAFKA_LOG_DIRS: "/a,/b" }), config: { kafka: { topics: ["orders", "payments"] } } }
  const events = ["write orders", "write payments", "fail-disk 1 orders"]
  expect(running(setup, events)).toEqual(["1,2,3", "1,2,3"])
  expect(running(setup, [...events, "fail-disk 1 payments"])).toEqual(["2,3", "2,3"])
  const withZooKeeper = { model: "cluster", extends: "recommended" } as const
  expect(simulate(withZooKeeper, ["fail-disk 1"]).state.brokers[1]?.status).toBe("crashed")
})

test("a metadata log on its own disk survives the loss of the other", () => {
  const nodes = kraftNodes([combined, combined, combined], () => ({
    KAFKA_LOG_DIRS: "/a",
    KAFKA_METADATA_LOG_DIR: "/b",
  }))
  const mounted = Object.entries(nodes).map(([name, one]) => [name, { ...one, volumes: ["/a", "/b"] }])
  const setup = { cluster: temporaryFile("compose.yaml", compose(Object.fromEntries(mounted))) }
  expect(topicsWithoutDisks(setup)).toHaveProperty("orders")
})

test("a static quorum refuses to remove a voter, and takes a new list", () => {
  const { result } = simulate(threeNodes(), ["remove-controller 3"])
  expect(result.notes[0]).toContain("UNSUPPORTED_VERSION")
  expect(running(threeNodes(), ["set-voters 3 1 2 3 4"])).toEqual(["1,2,3", "1,2,3"])
})

test("a fork that comes only while the cluster heals is blamed on the lost disk", () => {
  const events = ["crash 3", "expire-broker 1", "isolate-controller 1", "lose-disk 2"]
  const file = temporaryFile("incident.yaml", JSON.stringify({ ...threeNodes(), events }))
  const { violations } = JSON.parse(quorate(packageRoot, ["replay", file, "--json"], {}, undefined, systems).out)
  expect(new Set(violations.map(({ cause }: { cause: { loss: string } }) => cause.loss))).toEqual(
    new Set(["lostDisks"]),
  )
})

test("a former leader exits if it comes back with an empty disk before another is elected, as Kafka 4.4.0 does", () => {
  expect(running(threeNodes(), ["crash 3", "crash 1", "lose-disk 1"])).toEqual(["2", "2"])
  expect(running(threeNodes(), ["crash 3", "crash 2", "lose-disk 2"])).toEqual(["1,2", "1,2"])
  expect(running(threeNodes(), ["crash 1", "lose-disk 1"])).toEqual(["1,2,3", "1,2,3"])
})

test("a quorum leader that stops votes for the last other controller, and so survives the loss of its disk", () => {
  const setup = { extends: "recommended", config: { kraft: { combined: true, staticQuorum: true } } }
  const runningAfter = (ending: string) => running(setup, ["write", "stop 3", ending, "lose-disk 1"])
  expect(runningAfter("stop 1")).toEqual(["1,2", "1,2"])
  expect(runningAfter("crash 1")).toEqual(["2", "2"])
})
