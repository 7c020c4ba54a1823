import {
  action,
  assertModel,
  assertServer,
  cluster,
  clusterConfig,
  explore,
  kafkaProperties,
  kraftCluster,
  kraftClusterConfig,
  kraftClusterProperties,
  type Model,
  majority,
  modelRun,
  type Property,
  survive,
  systems,
  type TestReport,
  testServer,
  type Verdict,
} from "quorate"

/** `package.slow.test.ts` compiles and runs this file in a project that has only the installed package. */
interface State {
  readonly count: number
}

const count = action<State>("Count", {
  kind: "protocol",
  guard: (state) => state.count < 3,
  effect: (state) => ({ ...state, count: state.count + 1 }),
})

const model: Model<State> = { name: "counter", initial: { count: 0 }, components: { count: "one" }, actions: [count] }

const cannotFall: Property<State> = {
  name: "cannot-fall",
  says: "The count never falls",
  kind: "alwaysNext",
  broken: (before, after) => (after.count < before.count ? { after: after.count } : null),
}

/** Mistakes that the types must catch. */
export function wrong(): void {
  // @ts-expect-error: a model has actions
  explore({ name: "none", initial: {} }, [])
  // @ts-expect-error: an action whose choices have parameters lists them
  action<State, { readonly by: number }>("CountBy", { kind: "protocol", guard: () => true, effect: () => {} })
  // @ts-expect-error: a property of another state
  explore(model, kafkaProperties)
  const config = kraftClusterConfig.parse({})
  explore(kraftCluster(config), kraftClusterProperties(config))
  // @ts-expect-error: a KRaft cluster has no ZooKeeper for these properties to read
  explore(kraftCluster(config), kafkaProperties)
  // @ts-expect-error: a size is a number
  survive({ brokers: "3" })
  // @ts-expect-error: a budget is a number of seconds
  void testServer("kafka://localhost", { budget: "60s" })
}

/** Only compiled, because it needs a server. */
export const acceptAll = ({ url, violations }: TestReport): Promise<TestReport> =>
  assertServer(url, { known: violations.map(({ id }) => id) })

assertModel(model, [cannotFall])
const verdict: Verdict = explore(model, [cannotFall], { runs: 5 }).verdict
const small = clusterConfig.parse({ zookeeper: { servers: 1 }, kafka: { brokers: 2, topics: {} }, start: "cold" })
const { runs } = explore(cluster(small), kafkaProperties, { runs: 2, depth: 20 })

/** What the test checks. */
export const told = { verdict, runs, quorum: majority(4), systems: systems.length, arbitrary: typeof modelRun(model) }
